import type { ReactNode } from "react";
import { Fleeting } from "../../ui/fleeting.tsx";

/** One line of the bar above what is open. Its buttons end it, and hand the focus back. */
export function BarLine({
  weight = "calm",
  children,
}: {
  readonly weight?: "calm" | "serious";
  readonly children: ReactNode;
}) {
  return (
    <Fleeting>
      <div className={`trouble trouble-${weight}`}>{children}</div>
    </Fleeting>
  );
}
