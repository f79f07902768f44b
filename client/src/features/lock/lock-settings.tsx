/** The passphrase of this device, in the settings: what it does, when it locks, and the way to change it. */
import { useApp, useWays } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";

const silences = [
  { value: "5", label: "5 minutes without a touch" },
  { value: "15", label: "15 minutes without a touch" },
  { value: "60", label: "an hour without a touch" },
  { value: "never", label: "I say so, or the browser was closed" },
] as const;

export function LockSettings() {
  const { lock } = useApp();
  const { show } = useWays();
  const { hasPassphrase, idleMinutes } = useObservable(lock.state);
  return (
    <section className="field" aria-labelledby="lock-settings">
      <h3 className="field-label" id="lock-settings">
        Passphrase of this device
      </h3>
      {hasPassphrase && (
        <Choice
          label="Locks after"
          value={silences.find(({ value }) => value === String(idleMinutes))?.value ?? "never"}
          options={silences}
          onChange={(value) =>
            attempt(
              lock.setIdleMinutes(value === "never" ? undefined : Number(value)),
              "That could not be saved.",
            )
          }
        />
      )}
      <p className="field-hint">
        {hasPassphrase
          ? "What is stored here is sealed, and opened once for all tabs."
          : "Without one, whoever can use this browser can read everything in it."}
      </p>
      <div className="own-devices-ways">
        {hasPassphrase && <Button onPress={() => void lock.lockNow()}>Lock now</Button>}
        <Button onPress={() => show({ kind: "passphrase" })}>
          {hasPassphrase ? "Change or remove" : "Set a passphrase"}
        </Button>
      </div>
    </section>
  );
}
