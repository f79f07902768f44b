/** Takes the place of the composer in a direct conversation that everyone else has left. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useParts } from "../common/use-parts.ts";
import { SuccessorOffers, useAwaitedSuccessors } from "../common/successor-offers.tsx";

export function DesertedLine({ channel }: { readonly channel: DocumentId }): ReactNode {
  const parts = useParts(channel);
  const [app, space] = [useApp(), useSpace()];
  const members = useMaybeObservable(space.within && app.space(space.within)?.members) ?? [];
  const former = new Set(space.people.authors().map(({ id }) => id));
  const returning = members.filter(({ id, isMe }) => !isMe && former.has(id));
  const hasNotes = parts.some((part) => part.space.catalog.notes.get().length > 0);
  if (useAwaitedSuccessors().length > 0) return <SuccessorOffers />;
  const add = (): void => {
    const ids = returning.map(({ id }) => id);
    attempt(
      Promise.all(parts.map((part) => part.space.people.admit(ids))),
      t("They could not be added. Please try again."),
    );
  };
  return (
    <div className="channel-archived">
      <p>
        {t("Everyone else has left this conversation.")}{" "}
        {returning.length === 0
          ? t("You can continue it if they rejoin the space.")
          : hasNotes
            ? t("Anyone you add again sees its history and all its notes.")
            : t("Anyone you add again sees its history.")}
      </p>
      {returning.length > 0 && (
        <Button size="small" onPress={add}>
          {t("Add {names} again", { names: formatNames(returning.map(({ name }) => name)) })}
        </Button>
      )}
    </div>
  );
}
