/** A channel's name, topic and so on as text, as owners record them for an owners-only channel. */
import type { DocumentId } from "../id/id.ts";
import { type CatalogChannel, channelOf, generalChannel, staysField } from "./catalog-view.ts";

export const channelFieldNames = ["name", "topic", "order", "archived", "pinned", "stays"] as const;

export type ChannelField = (typeof channelFieldNames)[number];

/** An unset or false field is empty, and a true one is `1`. */
export type ChannelFields = Readonly<Partial<Record<ChannelField, string>>>;

export const isChannelField = (name: string): name is ChannelField =>
  channelFieldNames.some((each) => each === name);

export const fieldText = (value: unknown): string =>
  typeof value === "string" ? value : value === true ? "1" : "";

export const fieldsOf = (channel: CatalogChannel): Required<ChannelFields> => ({
  name: channel.name,
  topic: fieldText(channel.topic),
  order: channel.order,
  archived: fieldText(channel.archived),
  pinned: fieldText(channel.pinned),
  stays: channel.stays === undefined ? "" : staysField(channel.stays),
});

/** The values as the catalog stores them. */
export const catalogValues = (
  fields: ChannelFields,
): Readonly<Record<string, string | boolean | undefined>> =>
  Object.fromEntries(
    Object.entries(fields).map(([name, text]) => [
      name,
      name === "archived" || name === "pinned" ? text === "1" : text || undefined,
    ]),
  );

/** @param stored undefined if the channel was deleted from the catalog. */
export function withFields(
  id: DocumentId,
  stored: CatalogChannel | undefined,
  fields: ChannelFields,
): CatalogChannel | undefined {
  if (stored === undefined && fields.name === undefined) return undefined;
  const values = { ...stored, ...catalogValues({ ...(stored && fieldsOf(stored)), ...fields }) };
  return stored?.general === true ? generalChannel(id, values) : channelOf(id, values);
}
