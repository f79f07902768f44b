import { type ReactNode, useState } from "react";
import { useApp, useSpace } from "../common/app-context.ts";
import { NewEventDialog } from "../events/new-event-dialog.tsx";
import { chatTargets } from "./targets.ts";

interface AddDialogProps {
  readonly day: string | undefined;
  readonly onClose: () => void;
}

export function AddDialog(props: AddDialogProps): ReactNode {
  const [app, space] = [useApp(), useSpace()];
  const [[first, ...others]] = useState(() => chatTargets(app, space));
  return first && <NewEventDialog {...props} targets={[first, ...others]} />;
}
