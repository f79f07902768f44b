/** The user's means of recovery, and adding a passkey, for components. */
import { useEffect, useState } from "react";
import type { RecoveryMeans } from "../../engine/api/passkeys.ts";
import type { Observable } from "../../platform/observable.ts";
import { createPasskey, type PasskeyFailure } from "../../platform/webauthn.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { passkeysAt, recoveryText } from "./passkey-status.ts";

/** `means` stays undefined if it cannot be loaded. */
export function useRecoveryMeans(): {
  readonly means: RecoveryMeans | undefined;
  readonly isLoading: boolean;
} {
  const app = useApp();
  const [source, setSource] = useState<Observable<RecoveryMeans> | "loading" | "failed">("loading");
  useEffect(() => {
    app.devices.passkeys().then(
      ({ means }) => setSource(means),
      () => setSource("failed"),
    );
  }, [app]);
  const means = useMaybeObservable(typeof source === "string" ? undefined : source);
  return { means, isLoading: source === "loading" };
}

interface AddingPasskey {
  readonly isBusy: boolean;
  readonly failure: PasskeyFailure | undefined;
  /** `secret` is needed unless this device stores the recovery words. */
  readonly add: (secret?: string) => void;
}

export function useAddPasskey(onAdded?: () => void): AddingPasskey {
  const app = useApp();
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<PasskeyFailure>();
  const run = async (secret: string | undefined): Promise<void> => {
    const passkeys = await app.devices.passkeys();
    const existing = passkeysAt(passkeys.means.get(), location.hostname);
    const credentials = existing.map(({ credential }) => credential);
    const created = await createPasskey(app.account.current.name, credentials);
    if (typeof created === "string") return setFailure(created);
    await passkeys.add(created, secret);
    showNotice(recoveryText(passkeys.means.get(), location.hostname));
    onAdded?.();
  };
  const add = (secret?: string): void => {
    if (isBusy) return;
    setBusy(true);
    setFailure(undefined);
    run(secret)
      .catch(() => setFailure("failed"))
      .finally(() => setBusy(false));
  };
  return { isBusy, failure, add };
}
