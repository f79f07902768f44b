/**
 * Lets a member who was made a reader see the space as the others do, although they had changed it
 * before they knew. Their versions of notes become private notes, those of programs' documents are
 * kept for `lateEdits`, and members/late-entries.ts then undoes the changes. These stay in the log,
 * and apply if the member can write again. Messages stay in view, marked as not sent.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { noteOfTexts } from "@skein/shared/catalog/item-fields.ts";
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { postKind, postOf } from "@skein/shared/chat/post.ts";
import { type DecryptedEntry, readyOf } from "@skein/shared/device/delivery.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { bytesOfId, type DocumentId } from "@skein/shared/id/id.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { project, projectedStores } from "@skein/shared/read-models/projection.ts";
import { unsaidSight } from "@skein/shared/space/membership-sight.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import { movedHeader } from "../../model/chat/imported.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { besideDatabase, forgetBeside } from "../../engine/core/beside-database.ts";
import { keepUndoneEdits } from "../erasure/kept-documents.ts";
import { openOwn } from "../outbox/own-entries.ts";
import { copyComments } from "./copy-comments.ts";
import { copyFiles } from "./copy-files.ts";
import { newLateEditsNote } from "./late-edits-note.ts";
import { copyOrigin, withNote } from "./note-pair.ts";
import type { NoteRef } from "./note-ref.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { readRecords } from "./records.ts";
import { undoneWarningName } from "./undone-warning.ts";

/** Resolves with false if it has to wait until one of the user's guest links has closed. */
export async function setLateChangesAside(held: OpenSpaces, core: SpaceCore): Promise<boolean> {
  await held.whole;
  const space = held.space(core.tag);
  const head = core.head.get();
  const late = await lateEntries(core);
  const changes = late.filter((entry) => !isMessage(entry) && hasContent(core, entry));
  const followsLateEntries = unsaidSight(core.membership.get(), core.vector.get()).some(
    ({ replica }) => replica !== core.log,
  );
  if (space === undefined || (changes.length === 0 && !followsLateEntries)) return true;
  // Closing a link needs its record, which may be among the late entries.
  const { links } = await readRecords(core);
  if (links.some((link) => link.created?.host === core.me && held.space(link.space))) return false;

  await space.catalog.untilCurrent();
  const edited = new Set(changes.flatMap(editedDocuments));
  const notes = space.catalog.tree.get().notes.filter(({ id }) => edited.has(id));
  for (const { id, title } of notes) {
    const comments = commentsOn(core.device.suite, id);
    const hasComments = late.some(({ plain }) => plain?.document === comments);
    await keepPrivately(held, { space, note: id }, title, hasComments);
  }
  const others = [...edited].filter((id) => notes.every((note) => note.id !== id));
  await keepUndoneEdits(core, others);
  await core.changeRecord((record) => ({ ...record, undoneTo: head }));
  if (changes.length === 0) return true;
  const warning = [
    t("You became a reader before your last changes were accepted, so they were undone."),
    ...(notes.length > 0 ? [t("Your versions of the notes are in your private notes.")] : []),
  ];
  besideDatabase(core, undoneWarningName(head), (marks, key) =>
    marks.setItem(key, warning.join(" ")),
  );
  await quoteUnsentMessages(core);
  core.device.troubles.onLostWrite.emit();
  return true;
}

/**
 * Makes the warning offer the text of the undone messages, because their channel may be undone too.
 * Call it again after an erasure, so that the text does not outlast a disappearing message.
 */
export async function quoteUnsentMessages(core: SpaceCore): Promise<void> {
  const text = textOfMessages(await lateEntries(core));
  const { undoneTo } = core.record.get();
  if (undoneTo === undefined) return;
  const name = undoneWarningName(undoneTo);
  const isShown = besideDatabase(core, name, (marks, key) => marks.getItem(key) !== null);
  if (text === undefined || isShown !== true) forgetBeside(core, `${name}/text`);
  else besideDatabase(core, `${name}/text`, (marks, key) => marks.setItem(key, text));
}

/** Adds the undone messages and their edits to the read models. Idempotent. */
export async function showUnsentMessages(core: SpaceCore): Promise<void> {
  const { device, tag, log } = core;
  const messages = (await lateEntries(core)).filter(isMessage).map((entry) => {
    const delivered = { entry, deps: [], named: [], lamport: entry.plain?.lamport ?? 0 };
    return readyOf(delivered, device.env.clock.now());
  });
  if (messages.length === 0) return;
  await device.kv.write(projectedStores, "strict", async (tx) => {
    // The log's clock belongs to the entries that are applied.
    const clock = await tx.get(stores.clocks, [tag, log]);
    await project(tx, tag, messages);
    if (clock !== undefined) tx.put(stores.clocks, [tag, log], clock);
  });
  for (const channel of new Set(messages.flatMap(({ document }) => document ?? [])))
    core.tellFilled(channel);
}

async function lateEntries(core: SpaceCore): Promise<DecryptedEntry[]> {
  const head = core.head.get();
  const entries: DecryptedEntry[] = [];
  for (let seq = (core.membership.get().reach.get(core.log) ?? head) + 1; seq <= head;) {
    const opened = await openOwn(core, seq);
    // Untranslated: an error for programs.
    if (opened.length === 0) throw new Error(`Entry ${seq} of this device's log is missing.`);
    entries.push(...opened);
    seq += opened.length;
  }
  return entries;
}

const isMessage = ({ plain }: DecryptedEntry): boolean =>
  plain?.operations.some((each) => each.kind === postKind || amendmentOf(each)?.kind === "edit") ===
  true;

const hasContent = ({ documents }: SpaceCore, { plain }: DecryptedEntry): boolean =>
  plain !== undefined &&
  plain.document !== documents.membership &&
  plain.operations.some(({ kind }) => kind !== clockKind);

/** The documents whose content the entry changes, and the notes whose title or tags it sets. */
const editedDocuments = ({ plain }: DecryptedEntry): DocumentId[] =>
  plain?.operations.flatMap((operation) =>
    operation.kind === updateKind ? plain.document : (noteOfTexts(operation) ?? []),
  ) ?? [];

function textOfMessages(entries: readonly DecryptedEntry[]): string | undefined {
  const texts = entries
    .flatMap(({ plain }) => plain?.operations ?? [])
    .flatMap((operation) => postOf(operation)?.text ?? []);
  return texts.length === 0 ? undefined : texts.join("\n\n");
}

async function keepPrivately(
  held: OpenSpaces,
  from: NoteRef,
  title: string,
  hasComments: boolean,
): Promise<void> {
  const { core } = from.space;
  const place = new Writer().raw(bytesOfId(core.log)).varint(core.head.get()).finish();
  const to = await newLateEditsNote(held, from, place);
  if (to === undefined) return;
  const { space } = to;
  const content = await withNote(from, ({ text }) => text.content);
  await copyFiles(from, to, content);
  await withNote(to, async (kept) => {
    kept.text.put(content, copyOrigin);
    await kept.commit();
  });
  if (hasComments) await copyComments(from, to, movedHeader);
  const kept = withoutIsolates(t("{title} (late edits)", { title: shownTitle(title) }));
  await space.catalog.createNotes([{ id: to.note, title: kept }]);
}
