/** The banner that offers a passkey, or the recovery words if the provider turns out to be unfit. */
import type { ReactNode } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Shape } from "../../ui/shape.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { useAddPasskey } from "./passkey-hooks.ts";
import { creationFailures } from "./passkey-text.ts";

export function PasskeyOffer({ onDecline }: { readonly onDecline: () => void }): ReactNode {
  const { show } = useAppNavigation();
  const { isBusy, failure, add } = useAddPasskey();
  const showWords = (): void => {
    onDecline();
    show({ kind: "recovery words" });
  };
  return (
    <BarLine>
      <Shape of="alert" />
      <span className="trouble-words">
        {failure === undefined
          ? t("Get back in if you lose this device.")
          : creationFailures[failure]}
      </span>
      {failure === "no prf" || failure === "unsupported" ? (
        <Button size="small" onPress={showWords}>
          {t("Save words")}
        </Button>
      ) : (
        <Button size="small" isBusy={isBusy} onPress={() => add()}>
          {t("Add a passkey")}
        </Button>
      )}
      <IconButton label={t("Do not add a passkey")} onPress={onDecline}>
        <X aria-hidden />
      </IconButton>
    </BarLine>
  );
}
