/** A Slack export: lists of users and conversations, and for each conversation a folder with a JSON file a day. */
import { t } from "../../../language/t.ts";
import { stringOf } from "../../note/source-syntax.ts";
import { firstOf, type Json, listOf, parseJson, recordOf } from "../json.ts";
import { isHiddenOrSystemFile, type Vault, type VaultFile } from "../vault-file.ts";
import { folderOf, nameOf } from "../vault-map.ts";
import { type ChatContext, chatText, type ImportedChat, mapInSlices } from "./chat-export.ts";
import { slackMessage } from "./slack-message.ts";

const dayFile = /^(.*\/)?[^/]+\/\d{4}-\d\d-\d\d\.json$/u;

/** The folders that hold an export, as path prefixes. */
export function slackRoots(paths: readonly string[]): string[] {
  const all = new Set(paths);
  const roots = new Set(
    paths.filter((path) => dayFile.test(path)).map((path) => path.replace(dayFile, "$1")),
  );
  return [...roots].filter((root) =>
    ["users", "channels", "groups", "dms", "mpims"].some((list) => all.has(`${root}${list}.json`)),
  );
}

export async function slackChats(vault: Vault, context: ChatContext): Promise<ImportedChat[]> {
  const files = vault.files.filter(({ path }) => !isHiddenOrSystemFile(path));
  const chats: ImportedChat[] = [];
  for (const root of slackRoots(files.map(({ path }) => path))) {
    const inside = files.filter(({ path }) => path.startsWith(root));
    chats.push(
      ...(await readExport(
        new Map(inside.map((file) => [file.path.slice(root.length), file])),
        context,
      )),
    );
  }
  return chats;
}

async function readExport(
  files: ReadonlyMap<string, VaultFile>,
  context: ChatContext,
): Promise<ImportedChat[]> {
  const read = async (...paths: readonly string[]): Promise<Json[]> => {
    const lists: unknown[] = [];
    for (const file of paths.flatMap((path) => files.get(path) ?? [])) {
      const list = parseJson((await chatText(file, context)) || "[]");
      if (Array.isArray(list)) lists.push(list);
      else context.warn(t("{file} is not a valid JSON list and is skipped.", { file: file.path }));
    }
    return lists.flat().map(recordOf);
  };
  const channels = await read("channels.json");
  const hidden = await read("groups.json", "mpims.json", "dms.json");
  const names = new Map<unknown, string>();
  for (const each of [...(await read("org_users.json", "users.json")), ...channels]) {
    const name = firstOf(each["profile"], "real_name") || firstOf(each, "real_name", "name");
    for (const id of [each["id"], firstOf(each["profile"], "bot_id")]) if (id) names.set(id, name);
  }
  // Slack itself exports only links. Export tools store each file under its id.
  const uploads = new Map(
    Array.from(files, ([path, file]) => [/\/(F[A-Z\d]+)[/-][^/]+$/u.exec(path)?.[1], file]),
  );
  const uploadOf = (id: string): VaultFile | undefined => {
    const upload = uploads.get(id);
    if (upload) context.use?.(upload);
    return upload;
  };

  const days = [...files.keys()].filter((path) => path.replace(dayFile, "$1") === "");
  const chats: ImportedChat[] = [];
  for (const [folder, paths] of Map.groupBy(days, folderOf)) {
    const sorted = (await read(...paths)).toSorted((a, b) => Number(a["ts"]) - Number(b["ts"]));
    const places = new Map(sorted.map(({ ts }, at) => [ts, at]));
    const isThis = ({ name, id }: Json) => name === folder || id === folder;
    const [open, closed] = [channels.find(isThis), hidden.find(isThis)];
    const about = closed ?? open ?? {};
    const pins = new Set<unknown>(listOf(about["pins"]).map((pin) => firstOf(pin, "id")));
    const messages = await mapInSlices(
      sorted,
      (each) => {
        const { ts, thread_ts: thread } = each;
        const answers = thread && thread !== ts ? places.get(thread) : undefined;
        return {
          ...slackMessage(each, names, uploadOf),
          ...(answers !== undefined && { answers }),
          ...((pins.has(ts) || listOf(each["pinned_to"]).length > 0) && { pinned: true }),
        };
      },
      context.signal,
    );
    chats.push({
      // Untranslated: a product name.
      source: "Slack",
      id: firstOf(about, "id"),
      name:
        firstOf(about, "name") ||
        listOf(about["members"])
          .map((id) => names.get(id) || stringOf(id))
          .join(", ") ||
        nameOf(folder),
      topic: firstOf(about["topic"], "value") || firstOf(about["purpose"], "value"),
      // Public only if the export says so.
      isPrivate: about !== open || about["is_private"] === true,
      isArchived: about["is_archived"] === true,
      messages: () => messages,
    });
  }
  return chats;
}
