/** Content that stays hidden until the user presses its label. */
import type { ReactNode } from "react";
import "./disclosure.css";

interface DisclosureProps {
  readonly label: string;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

export function Disclosure({ label, startsOpen, children }: DisclosureProps): ReactNode {
  return (
    <details className="disclosure" open={startsOpen}>
      <summary className="text-aside">{label}</summary>
      <div className="stack">{children}</div>
    </details>
  );
}
