/** Attaching files to messages and notes, and pasting them into notes of other audiences. */
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { nameOfFile } from "../model/marks.ts";
import type { Audience } from "../model/model.ts";
import { all } from "../model/verdict.ts";
import { type Feature, Refused, skipUnless, type Turn } from "../turn.ts";
import { type Attachment, pickChannel, post } from "./chat.ts";
import { mayChange, pickNote, type } from "./notes.ts";

export async function upload(turn: Turn, audience: Audience): Promise<Attachment> {
  const [files, token] = [await turn.space(audience).files(), turn.sim.token("file")];
  const object = await files.keep(new Blob([token]), () => {}, new AbortController().signal);
  const file = { name: `${nameOfFile(token)}.txt`, object, preview: undefined };
  await files.say([file]);
  return { token, file };
}

export const files: Feature = {
  postFile: {
    weight: 3,
    async run(turn) {
      const channel = pickChannel(turn);
      await post(turn, channel, await upload(turn, channel.audience));
    },
  },
  attachToNote: {
    weight: 2,
    async run(turn) {
      const note = await pickNote(turn);
      await type(turn, note, { attachment: await upload(turn, note.audience) });
    },
  },
  pasteFile: {
    weight: 1,
    async run(turn) {
      const [from, to] = [await pickNote(turn), await pickNote(turn)];
      const attachment = await upload(turn, from.audience);
      await type(turn, from, { attachment });
      const names = [nameOfObject(attachment.file.object)];
      await turn.sim.sync();
      const isAllowed = all(mayChange(turn, from), mayChange(turn, to));
      const problems = await turn.attempt(
        turn.app.sharing.copyFiles(from.place, to.place, names),
        isAllowed,
      );
      if (problems.size > 0) throw new Refused(JSON.stringify([...problems]), isAllowed);
      skipUnless(turn.offersWriting(to.audience));
      await type(turn, to, { attachment, isPasted: true });
    },
  },
};
