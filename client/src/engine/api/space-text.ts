/** User-facing text that names a space and its readers. */
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import type { SpaceDescription } from "./space-kind.ts";

const readersMax = 20;

/** A title that includes the kind, for lists that mix kinds of spaces. */
export function spaceTitle({ kind, name, isDirect }: SpaceDescription): string {
  switch (kind) {
    case "workspace":
      return name;
    case "conversation":
      return isDirect ? t("Conversation with {name}", { name }) : name || t("A private channel");
    case "private notes":
      return t("Private notes");
    case "guest copy":
      return t("Guest link to {name}", { name });
    case "personal":
      return t("Your settings");
  }
}

/** Completes "visible to …". */
export function readersInWords({ kind, name, isDirect, others, former }: SpaceDescription): string {
  switch (kind) {
    case "workspace":
      return t("all current and future members of {name}", { name });
    case "conversation":
      return [
        formatNames(
          [t("you", { context: "in a list of readers" }), ...others.map(({ called }) => called)],
          readersMax,
        ),
        ...(former.length > 0
          ? [t("possibly {names} (left)", { names: formatNames(former, readersMax) })]
          : []),
        ...(isDirect ? [] : [t("anyone added to {name} later", { name })]),
      ].reduce((readers, moreReaders) =>
        t("{readers}, and {moreReaders}", { readers, moreReaders }),
      );
    case "guest copy":
      return t("anyone with its guest link");
    case "private notes":
    case "personal":
      return t("only you");
  }
}
