/** User-facing text that names a space and its readers. */
import { formatNames } from "../../model/text/list-words.ts";
import type { KindOfSpace, SpaceDescription } from "./space-kind.ts";

const readersMax = 20;

/** A title that includes the kind, for lists that mix kinds of spaces. */
export function spaceTitle({ kind, name, isDirect }: SpaceDescription): string {
  switch (kind) {
    case "workspace":
      return name;
    case "conversation":
      return isDirect ? `Conversation with ${name}` : name || "A private channel";
    case "private notes":
      return "Private notes";
    case "guest copy":
      return `Guest link to ${name}`;
    case "personal":
      return "Your settings";
  }
}

/** Refers to the open space in a sentence. */
export function thisSpace(kind: KindOfSpace): string {
  switch (kind) {
    case "workspace":
      return "this space";
    case "conversation":
      return "this conversation";
    case "private notes":
      return "your private notes";
    case "guest copy":
      return "this guest copy";
    case "personal":
      return "your settings";
  }
}

/** Completes "visible to …". */
export function readersInWords({ kind, name, isDirect, others, former }: SpaceDescription): string {
  switch (kind) {
    case "workspace":
      return `all current and future members of ${name}`;
    case "conversation":
      return [
        formatNames(["you", ...others.map(({ called }) => called)], readersMax),
        ...(former.length > 0 ? [`possibly ${formatNames(former, readersMax)} (left)`] : []),
        ...(isDirect ? [] : [`anyone added to ${name} later`]),
      ].join(", and ");
    case "guest copy":
      return "anyone with its guest link";
    case "private notes":
    case "personal":
      return "only you";
  }
}
