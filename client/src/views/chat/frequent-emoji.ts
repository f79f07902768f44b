/** The quick reactions beside a message: the emoji that the user last picked on any device. */
import { isEmoji } from "@skein/shared/chat/amendment.ts";
import { bareEmoji } from "@skein/shared/crdt/op/amendment.ts";
import type { Engine } from "../../engine/engine.ts";

const key = "emoji";
const usual = ["👍", "❤️", "😂"];

export const emojiSetting = (app: Engine) => app.setting(key);

/** Parses the setting and fills up with the defaults, to three distinct emoji. */
export function frequentEmoji(setting: string | undefined): readonly string[] {
  const all = [...(setting ?? "").split(" ").filter(isEmoji), ...usual];
  const each = [...Map.groupBy(all, bareEmoji).values()].flatMap((alike) => alike.slice(0, 1));
  return each.slice(0, usual.length);
}

/** Puts an emoji first, unless it is listed already: buttons must not move under the pointer. */
export async function rememberEmoji(app: Engine, emoji: string): Promise<void> {
  const before = frequentEmoji(emojiSetting(app).get());
  if (before.map(bareEmoji).includes(bareEmoji(emoji))) return;
  await app.setSetting(key, [emoji, ...before].slice(0, usual.length).join(" "));
}
