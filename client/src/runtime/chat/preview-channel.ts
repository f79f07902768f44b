/**
 * Opens the first channel of a large space before its membership is loaded, using the outline: a
 * stored list of authors and names, without roles. `isSufficient` turns false once a lookup needs
 * more than that.
 */
import { restrictionsIn } from "@skein/shared/chat/announcements.ts";
import { mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { RegisterValues } from "@skein/shared/device/register-topics.ts";
import { isAddressed } from "@skein/shared/log/addressed.ts";
import { type ChannelOptions, LiveChannel } from "./channel.ts";
import { readTicks } from "./last-ticks.ts";

/** Undefined if there is no outline, or if what the channel shows depends on someone's rights. */
export async function previewChannel(options: ChannelOptions): Promise<LiveChannel | undefined> {
  const { core, channel, reading } = options;
  const { preview, device, tag } = core;
  await preview?.found;
  if (preview?.outline === undefined || !preview.isSufficient) return undefined;
  // Read marks are stored in registers (signed values per device). Decode them separately here, so
  // that the space's own `RegisterValues` still sees every register as new.
  const board = new RegisterValues(core.keyring);
  const [settings, registers, lastTicks] = await Promise.all([
    device.models.operations(tag, core.documents.settings),
    Promise.all(preview.outline.own.map((own) => device.store.registers(tag, own))),
    readTicks(core, channel),
    board.know([{ kind: "read", document: channel }]),
  ]);
  if (restrictionsIn(settings).has(channel)) return preview.miss();
  const own = registers.flat();
  const addressed = own.filter(isAddressed);
  const cached = await core.receiptCache?.(addressed.length);
  const bySender = Map.groupBy(addressed, ({ replica }) => replica);
  await Promise.all([
    ...[...bySender].map(([replica, sent]) => board.takeAddressed(replica, sent, cached)),
    ...own.flatMap((register) => (isAddressed(register) ? [] : board.take(register))),
  ]);
  const mark = (): VersionVector =>
    [...(preview.outline ? board.readers(channel).values() : [])].reduce(
      (all, each) => mergeVectors(all, each),
      reading.mark(),
    );
  const live = await LiveChannel.open(
    { ...options, reading: { ...reading, mark }, lastTicks },
    true,
  );
  // Rendering looks up every author and permission of the first paint, which sets `isSufficient`.
  live.messages.get();
  if (preview.isSufficient) return live;
  live.close();
  return undefined;
}
