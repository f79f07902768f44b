/** Asks a conversation's participant whether to add a lost participant's successor. */
import { X } from "lucide-react";
import { type ReactNode, useMemo, useState } from "react";
import { t } from "../../language/t.ts";
import { derived, sameValue } from "../../platform/observable.ts";
import { partsOf } from "../../runtime/conversations/api.ts";
import { type AwaitedSuccessor, awaitedSuccessors } from "../../runtime/api/awaited-successors.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "./app-context.ts";
import { vouchingText } from "./vouching-text.ts";
import "./successor-offers.css";

export function useAwaitedSuccessors(): readonly AwaitedSuccessor[] {
  const { core } = useSpace();
  const awaited = useMemo(() => {
    const sources = [core.membership, core.registersVersion, core.record] as const;
    return derived(sources, () => awaitedSuccessors(core), sameValue);
  }, [core]);
  return useObservable(awaited);
}

/** @param mayHide lets the user close an offer. The members panel still has it then. */
export function SuccessorOffers({ mayHide = false }: { readonly mayHide?: boolean }): ReactNode {
  const [app, space] = [useApp(), useSpace()];
  const settings = useObservable(app.settings);
  const [chosen, setChosen] = useState<AwaitedSuccessor>();
  const keyOf = ({ id }: AwaitedSuccessor): string => `returned/${space.tag}/${id}`;
  const offers = useAwaitedSuccessors().filter(
    (offer) => !mayHide || settings?.has(keyOf(offer)) === false,
  );
  const add = ({ id }: AwaitedSuccessor): Promise<unknown> =>
    Promise.all(
      partsOf(app, space, space.core.documents.general).map((part) =>
        part.space.people.admit([id]),
      ),
    );
  return (
    <>
      {offers.map((offer) => (
        <div key={offer.id} className="successor-offer">
          <p>{vouchingText(offer.by, offer.name, offer.formerName)}</p>
          <Button size="small" onPress={() => setChosen(offer)}>
            {t("Add {names} again", { names: offer.name })}
          </Button>
          {mayHide && (
            <IconButton
              label={t("Close")}
              onPress={() =>
                attempt(app.setSetting(keyOf(offer), "1"), t("That could not be saved."))
              }
            >
              <X aria-hidden />
            </IconButton>
          )}
        </div>
      ))}
      {chosen !== undefined && (
        <ConfirmDialog
          title={t("Add {names} again", { names: chosen.name })}
          action={t("This is the same person")}
          look="primary"
          failureText={t("They could not be added. Please try again.")}
          onConfirm={() => add(chosen)}
          onClose={() => setChosen(undefined)}
        >
          <p>
            {t("{name} will see this conversation’s whole history and all its notes.", {
              name: chosen.name,
            })}
          </p>
          <p>
            {t("Anyone can join under any name. First ask {name} in person or by phone.", {
              name: chosen.formerName,
            })}
          </p>
        </ConfirmDialog>
      )}
    </>
  );
}
