/** Reads a note and its tags from its catalog fields. */
import { type DocumentId, idBytes, type MemberId, type ReplicaId } from "../id/id.ts";
import {
  type Published,
  type CatalogNote,
  type CatalogFields,
  created,
  textOf,
  hexOf,
  yjsRoomBytes,
} from "./catalog-view.ts";

export const noteOf = (id: DocumentId, fields: CatalogFields): CatalogNote => ({
  id,
  kind: fields["kind"] === "folder" ? "folder" : "page",
  title: textOf(fields["title"]) ?? "",
  icon: textOf(fields["icon"]),
  parent: hexOf<DocumentId>(fields["parent"], idBytes.document),
  order: textOf(fields["order"]) ?? "",
  archived: fields["archived"] === true,
  trashed: fields["trashed"] === true,
  ...(typeof fields["trashSeen"] === "string" && { trashSeen: fields["trashSeen"] }),
  template: fields["template"] === true,
  tags: tagsOf(fields),
  published: publishedOf(fields),
  ...created(fields),
  ...lockOf(fields),
});

function lockOf(fields: CatalogFields): Pick<CatalogNote, "locked" | "lockSeen"> {
  const [locked, lockSeen] = [
    hexOf<MemberId>(fields["locked"], idBytes.member),
    fields["lockSeen"],
  ];
  return { ...(locked && { locked }), ...(typeof lockSeen === "string" && { lockSeen }) };
}

function tagsOf(fields: CatalogFields): readonly string[] {
  const tags = Object.keys(fields).filter(
    (key) => key.startsWith("#") && fields[key] === true && tagOf(key) === key.slice(1),
  );
  // Sort by code unit, because locale order can differ between devices.
  return tags.length === 0
    ? noTags
    : tags
        .map((key) => key.slice(1))
        .sort()
        .slice(0, tagsMax);
}

const noTags: readonly string[] = [];

/** Further tags are not shown. */
export const tagsMax = 64;
const tagLengthMax = 64;

/** Normalizes a tag: "#Bees and Honey" becomes `bees-and-honey`. Undefined if nothing is left. */
export function tagOf(text: string): string | undefined {
  const plain = text
    .toWellFormed()
    .normalize("NFC")
    .toLowerCase()
    .replace(/^[\s#]+/u, "")
    .replaceAll(/\s+/gu, "-")
    .replaceAll(/[^\p{L}\p{M}\p{N}\p{Extended_Pictographic}_/-]/gu, "");
  const short = Array.from(plain)
    .slice(0, tagLengthMax)
    .join("")
    .replaceAll(/^[/-]+|[/-]+$/gu, "");
  return short === "" ? undefined : short;
}

function publishedOf(fields: CatalogFields): Published | undefined {
  const room = hexOf<string>(fields["published"], yjsRoomBytes);
  if (room === undefined) return undefined;
  const by = hexOf<ReplicaId>(fields["publishedBy"], idBytes.replica);
  return { room, token: textOf(fields["publishedToken"]), by };
}
