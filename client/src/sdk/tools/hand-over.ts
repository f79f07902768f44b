/** Passes the primary owner's role on before they leave, because nobody else could. */
import { handOverToSenior } from "../../runtime/keys/ownership-changes.ts";
import type { SdkApp, SdkSpace } from "../runtime-types.ts";
import { checkMayManage } from "./recovery.ts";

export async function handOver(
  app: SdkApp,
  { core, members }: SdkSpace,
  words: string | undefined,
): Promise<void> {
  if (members.get().every(({ isMe }) => isMe)) return;
  await checkMayManage(app, words);
  await handOverToSenior(core, words);
}
