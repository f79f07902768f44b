/** Counts down to the next attempt while a busy relay makes a newcomer wait. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";

export function JoinWait({ waitMs }: { readonly waitMs: number }): ReactNode {
  const [passedMs, setPassedMs] = useState(0);
  useEffect(() => {
    const startMs = performance.now();
    const timer = setInterval(() => setPassedMs(performance.now() - startMs), 250);
    return () => clearInterval(timer);
  }, []);
  return (
    <div className="join-wait">
      <output>
        {t("The server is busy. Keep this page open; Skein will continue by itself.")}
      </output>
      <progress aria-label={t("Waiting for the server")} value={passedMs} max={waitMs} />
      <span className="field-hint">
        {t("Next attempt in {seconds, number} s", {
          seconds: Math.max(1, Math.ceil((waitMs - passedMs) / 1_000)),
        })}
      </span>
    </div>
  );
}
