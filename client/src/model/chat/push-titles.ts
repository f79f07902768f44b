/** A push's title is sent in English. The receiver's service worker has no catalog, so it translates with stored templates. */
import type { PushTexts } from "../../platform/push-port.ts";

/** A title that matches no template, such as a name alone, is returned unchanged. */
export function translateTitle(title: string, texts: PushTexts | undefined): string {
  for (const { english, translated, plural } of texts?.titles ?? []) {
    const pattern = english
      .replaceAll(/[()]/g, "\\$&")
      .replace("{count}", "(?<count>\\d+)")
      .replaceAll(/\{(\w+)\}/g, "(?<$1>.+?)");
    const values = new RegExp(`^${pattern}$`, "s").exec(title)?.groups;
    if (values === undefined) continue;
    if (plural && plural !== new Intl.PluralRules(texts?.locale).select(Number(values["count"])))
      continue;
    return translated.replaceAll(/\{(\w+)\}/g, (_, name: string) => values[name] ?? "");
  }
  return title;
}
