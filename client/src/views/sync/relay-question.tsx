/** Asks whether a restored space has moved to this address, or its members are still at the old one. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useSpace } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import "./relay-dialog.css";

interface RelayQuestionProps {
  readonly trouble: Extract<Trouble, { readonly relay: string }>;
}

export function RelayQuestion({ trouble }: RelayQuestionProps): ReactNode {
  const space = useSpace();
  const name = useObservable(space.name);
  const [state, setState] = useState<"closed" | "asking" | "moving" | "failed">("closed");
  const { title, advice } = troubleWords(trouble, name);
  const close = (): void => setState("closed");
  const move = (): void => {
    setState("moving");
    space
      .relay()
      .then((relay) => relay.adopt(location.origin))
      .then(
        ({ kind }) => setState(kind === "moved" ? "closed" : "failed"),
        () => setState("failed"),
      );
  };
  return (
    <BarLine weight="serious">
      <Shape of="alert" />
      <span className="trouble-words">
        <b>{t("{sentence}.", { sentence: title })}</b> {advice}
      </span>
      <Button size="small" onPress={() => setState("asking")}>
        {t("Choose address")}
      </Button>
      {state !== "closed" && (
        <Dialog title={t("Has {space} moved here?", { space: name })} onClose={close}>
          <div className="dialog-content relay-move">
            <p>
              {rich(
                "If its members still use {address}, open the space there. Your recovery words or backup work at that address too.",
                {
                  address: (
                    <a href={trouble.relay} target="_blank" rel="noreferrer" dir="ltr">
                      {trouble.relay}
                    </a>
                  ),
                },
              )}
            </p>
            <p>
              {rich(
                "Move it only if an owner or the relay’s operator says that everyone now uses {address}. Members who stay behind will not get what you write, including in private conversations.",
                { address: <b dir="ltr">{location.origin}</b> },
              )}
            </p>
            {state === "failed" && (
              <FormError>
                {t("The space could not be moved. Check your connection and try again.")}
              </FormError>
            )}
            <div className="dialog-actions">
              <Button startsFocused onPress={close}>
                {t("Leave it there")}
              </Button>
              <Button look="primary" isBusy={state === "moving"} onPress={move}>
                {t("It has moved here")}
              </Button>
            </div>
          </div>
        </Dialog>
      )}
    </BarLine>
  );
}
