/** Lists every token that people wrote, with the places that may rightly hold it. */
import { choices, fieldsByNote } from "./lists.ts";
import type { Audience, Model, Note, Person } from "./model.ts";
import { Register } from "./register.ts";
import { endsTrue } from "./rules.ts";

interface Place {
  readonly audience: Audience;
  readonly isDeleted: Register<boolean>;
}

export interface Mark {
  readonly token: string;
  readonly places: readonly Place[];
}

/** The token in a file's name. It differs from the one in its content. */
export const nameOfFile = (file: string): string => file.replace("file", "name");

export function marksOf(model: Model): Mark[] {
  const places = new Map<string, Place[]>();
  const add = (tokens: readonly (string | undefined)[], where: readonly Place[]): void => {
    for (const token of tokens.filter((each) => each !== undefined))
      places.set(token, [...(places.get(token) ?? []), ...where]);
  };
  for (const { token, edit, file, channel, isDeleted } of model.messages) {
    const tokens = [token, ...edit.ever, file && nameOfFile(file)];
    add(tokens, [{ audience: channel.audience, isDeleted }]);
  }
  for (const note of model.notes)
    add([note.title, ...note.labels.flatMap(({ tokens }) => tokens)], placesOf(model, note));
  for (const { token, file, note } of model.lines)
    add([token, file && nameOfFile(file)], placesOf(model, note));
  for (const [note, fields] of fieldsByNote(model.lists)) {
    const values = fields.flatMap(({ entries }) => entries.map(({ value }) => value));
    add(
      values.filter((value) => choices.every((choice) => choice !== value)),
      placesOf(model, note),
    );
  }
  // A card and its updates are messages of their own, which quote the event's title.
  for (const { note, card } of model.events)
    if (card)
      add(titlesOf(note), [{ audience: card.channel.audience, isDeleted: new Register(false) }]);
  for (const { tokens, ...place } of model.discarded) add(tokens, [place]);
  return Array.from(places, ([token, where]) => ({ token, places: where }));
}

const titlesOf = ({ title, lineage }: Note): string[] => [
  title,
  ...lineage.flatMap(({ labels }) => labels.flatMap(({ tokens }) => tokens.slice(0, 1))),
];

/** The note, those that it was moved to, and their guests' copies. */
const placesOf = ({ notes, links }: Model, note: Note): Place[] =>
  notes
    .filter(({ lineage }) => lineage.includes(note))
    .flatMap((copy) => [
      copy,
      ...links
        .filter((link) => link.note === copy)
        .map(({ guests }) => ({ audience: guests, isDeleted: copy.isDeleted })),
    ]);

/** Its places in audiences that the person has ever been in. */
export const placesOpenTo = ({ places }: Mark, person: Person): Place[] =>
  places.filter(({ audience }) => audience.roleOf(person).ever.some(Boolean));

export const isGone = ({ isDeleted }: Place): boolean => endsTrue(isDeleted) === "yes";
