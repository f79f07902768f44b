/** Interface text for the member history. */
import { t, withoutIsolates } from "../../language/t.ts";
import { formatList } from "../../language/format.ts";
import type { MemberEvent, PlaceTrace } from "../../engine/api/members.ts";
import { vouchingText } from "../common/vouching-text.ts";

/** `linkDay` says when the invite link was created, such as "yesterday". */
type DatedEvent = MemberEvent & { readonly linkDay?: string | undefined };

/**
 * Returns a sentence in parts. The parts at even indexes are names, which must be isolated because
 * they may be right-to-left.
 */
export function memberEventParts(event: DatedEvent): readonly string[] {
  const parts = withoutIsolates(sentence(event, "<name>", "<by>")).split(/<(name|by|successor)>/);
  const names = { name: event.name, by: event.by, successor: event.successor?.name };
  if (parts.at(-1) === "") parts.pop();
  const named = parts.map((part, at) =>
    at % 2 === 0 ? part : (names[part as keyof typeof names] ?? ""),
  );
  return named[0] === "" ? named.slice(1) : ["", ...named];
}

function sentence(event: DatedEvent, name: string, actor: string): string {
  const { kind, role, linkDay: onDay, successor } = event;
  switch (kind) {
    case "founded":
      return t("{name} created the space", { name });
    case "joined":
      if (onDay === undefined) {
        if (role === "owner")
          return t("{name} joined as an owner with a link that {actor} created", { name, actor });
        return role === "reader"
          ? t("{name} joined as a reader with a link that {actor} created", { name, actor })
          : t("{name} joined as an editor with a link that {actor} created", { name, actor });
      }
      if (role === "owner")
        return t("{name} joined as an owner with a link that {actor} created {onDay}", {
          name,
          actor,
          onDay,
        });
      return role === "reader"
        ? t("{name} joined as a reader with a link that {actor} created {onDay}", {
            name,
            actor,
            onDay,
          })
        : t("{name} joined as an editor with a link that {actor} created {onDay}", {
            name,
            actor,
            onDay,
          });
    case "let in":
      if (role === "owner") return t("{actor} added {name} as an owner", { actor, name });
      return role === "reader"
        ? t("{actor} added {name} as a reader", { actor, name })
        : t("{actor} added {name} as an editor", { actor, name });
    case "given role":
      if (role === "owner") return t("{actor} made {name} an owner", { actor, name });
      return role === "reader"
        ? t("{actor} made {name} a reader", { actor, name })
        : t("{actor} made {name} an editor", { actor, name });
    case "removed":
      if (successor !== undefined)
        return vouchingText(actor, "<successor>", name, successor.name === event.name);
      return t("{actor} removed {name}", { actor, name });
    case "left":
      return t("{name} left", { name });
  }
}

/** Summarises how much a device wrote in one document. */
export function writtenText({ messages, changes }: Pick<PlaceTrace, "messages" | "changes">) {
  const parts = [
    ...(messages > 0
      ? [t("{count, plural, one {# message} other {# messages}}", { count: messages })]
      : []),
    ...(changes > 0
      ? [t("{count, plural, one {# change} other {# changes}}", { count: changes })]
      : []),
  ];
  return formatList(parts);
}
