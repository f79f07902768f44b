import type { ReactNode } from "react";
import { Fleeting } from "../../ui/fleeting.tsx";

/**
 * One notice in the bar above the main content. When one of its buttons removes it, the focus
 * returns to where it was.
 */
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
