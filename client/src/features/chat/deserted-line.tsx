/** Takes the place of the composer in a direct conversation that everyone else has left. */
import type { ReactNode } from "react";
import { formatNames } from "../../model/text/list-words.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useParts } from "../common/use-parts.ts";

export function DesertedLine({ channel }: { readonly channel: DocumentId }): ReactNode {
  const parts = useParts(channel);
  const [app, space] = [useApp(), useSpace()];
  const members = useMaybeObservable(space.within && app.space(space.within)?.members) ?? [];
  const former = new Set(space.authors().map(({ id }) => id));
  const returning = members.filter(({ id, isMe }) => !isMe && former.has(id));
  const hasNotes = parts.some((part) => part.space.notes.get().length > 0);
  const add = (): void => {
    const ids = returning.map(({ id }) => id);
    attempt(
      Promise.all(parts.map((part) => part.space.admit(ids))),
      "They could not be added. Please try again.",
    );
  };
  return (
    <div className="channel-archived">
      <p>
        Everyone else has left this conversation.{" "}
        {returning.length === 0
          ? "You can continue it if they rejoin the space."
          : `Anyone you add again sees its history${hasNotes ? " and all its notes" : ""}.`}
      </p>
      {returning.length > 0 && (
        <Button size="small" onPress={add}>
          {`Add ${formatNames(returning.map(({ name }) => name))} again`}
        </Button>
      )}
    </div>
  );
}
