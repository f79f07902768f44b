/** Photos, the workspace's name and picture, the channel order, and presence privacy. */
import { hideLocationKey } from "@skein/client/engine/api/blocking.ts";
import { jpegHeader } from "../../../support/jpeg-header.ts";
import { Register } from "../model/register.ts";
import { counts } from "../model/rules.ts";
import { surelyIf } from "../model/verdict.ts";
import { type Feature, mostlyOwners, type Turn } from "../turn.ts";
import { chat } from "./chat.ts";

const pickPicture = ({ random }: Turn): ReturnType<typeof jpegHeader> | undefined =>
  random.chance(0.25) ? undefined : jpegHeader(random.between(1, 999));

export const profiles: Feature = {
  setPhoto: {
    weight: 3,
    async run(turn) {
      const [photo, { model, person, device }] = [pickPicture(turn), turn];
      await turn.attempt(
        (await turn.attempt(turn.app.profiles(), "yes")).setPhoto(photo?.bytes),
        "yes",
      );
      const act = turn.did(photo ? "sets a photo" : "removes their photo");
      const register = model.photos.get(person) ?? new Register<string | undefined>(undefined);
      model.photos.set(person, register);
      register.write(act, photo?.url, () =>
        surelyIf(!act.mayBeLost && !model.revocations.has(device)),
      );
    },
  },
  setSpacePicture: {
    weight: 2,
    by: mostlyOwners,
    async run(turn) {
      const [picture, { model }] = [pickPicture(turn), turn];
      const { tag } = turn.space(model.workspace);
      await turn.attempt(
        (await turn.attempt(turn.app.profiles(), "yes")).setSpacePicture(tag, picture?.bytes),
        turn.is("owner"),
      );
      const act = turn.did("changes the workspace's picture");
      model.picture.write(act, picture?.url, () => counts(model, act, model.workspace, "owner"));
    },
  },
  renameSpace: {
    weight: 2,
    by: mostlyOwners,
    async run(turn) {
      const [name, { model }] = [`Garden ${turn.random.between(1, 999_999)}`, turn];
      const { tag } = turn.space(model.workspace);
      await turn.attempt(
        (await turn.attempt(turn.app.profiles(), "yes")).renameSpace(tag, name),
        turn.is("owner"),
      );
      const act = turn.did(`renames the workspace to ${name}`);
      model.name.write(act, name, () => counts(model, act, model.workspace, "owner"));
    },
  },
  /** The convergence check compares the order. */
  moveChannel: {
    weight: 2,
    by: mostlyOwners,
    async run(turn) {
      const space = turn.space(turn.model.workspace);
      if (space.chat.channels.get().length < 3) await chat["createChannel"]?.run(turn);
      const { id } = turn.pick(space.chat.channels.get().filter(({ general }) => !general));
      await turn.attempt(
        space.catalog.moveChannel(id, turn.pick(["first", "last"] as const)),
        turn.is("owner"),
      );
      turn.did("moves a channel");
    },
  },
  hideLocation: {
    weight: 1,
    async run(turn) {
      await turn.attempt(turn.app.setSetting(hideLocationKey, turn.pick(["1", ""])), "yes");
      turn.did("changes who sees what they have open");
    },
  },
};
