/** A button that asks for a passkey, and explains why that did not work. */
import { type ReactNode, useState } from "react";
import { requestPasskey, type UsedPasskey } from "../../platform/webauthn.ts";
import { Button } from "../../ui/button.tsx";
import { FormError } from "../../ui/form.tsx";
import { requestFailures } from "./passkey-text.ts";

interface PasskeyButtonProps {
  /** The credentials to accept. If empty, the user chooses any. */
  readonly among: readonly Uint8Array[];
  /** Resolves with the explanation if the passkey was of no use. */
  readonly onGiven: (passkey: UsedPasskey) => Promise<string | undefined>;
  readonly startsFocused?: boolean;
  readonly children: string;
}

export function PasskeyButton({
  among,
  onGiven,
  startsFocused = false,
  children,
}: PasskeyButtonProps): ReactNode {
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const ask = (): void => {
    if (isBusy) return;
    setBusy(true);
    setProblem(undefined);
    requestPasskey(among)
      .then((given) => (typeof given === "string" ? requestFailures[given] : onGiven(given)))
      .then(setProblem, () => setProblem(requestFailures.failed))
      .finally(() => setBusy(false));
  };
  return (
    <>
      <Button wide look="primary" startsFocused={startsFocused} isBusy={isBusy} onPress={ask}>
        {children}
      </Button>
      <FormError>{problem}</FormError>
    </>
  );
}
