import type { ReactNode } from "react";
import { Fleeting } from "../../ui/fleeting.tsx";

/** A notice in the bar above the content. If its button removes it, the focus goes back. */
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
