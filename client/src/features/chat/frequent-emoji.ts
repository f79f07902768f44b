/** The emoji that stand ready beside a message: those this person took last, on any device. */
import { isEmoji } from "@skein/shared/chat/amendment.ts";
import { bareEmoji } from "@skein/shared/crdt/op/amendment.ts";
import type { App } from "../../runtime/api/app.ts";

const key = "emoji";
const usual = ["👍", "❤️", "😂"];

export const emojiSetting = (app: App) => app.setting(key);

/** As many as stand there, from the setting's value. */
export function frequentEmoji(setting: string | undefined): readonly string[] {
  const all = [...(setting ?? "").split(" ").filter(isEmoji), ...usual];
  const each = [...Map.groupBy(all, bareEmoji).values()].flatMap((alike) => alike.slice(0, 1));
  return each.slice(0, usual.length);
}

/** The row keeps its order while it has the emoji: nothing moves under the pointer. */
export async function rememberEmoji(app: App, emoji: string): Promise<void> {
  const before = frequentEmoji(emojiSetting(app).get());
  if (before.map(bareEmoji).includes(bareEmoji(emoji))) return;
  await app.setSetting(key, [emoji, ...before].slice(0, usual.length).join(" "));
}
