/** The buttons that end a dialog. */
import type { ReactNode } from "react";
import { t } from "../language/t.ts";
import { Button, type ButtonProps } from "./button.tsx";

export function DoneAction({ onPress }: { readonly onPress: () => void }): ReactNode {
  return (
    <div className="dialog-actions">
      <Button look="primary" startsFocused onPress={onPress}>
        {t("Done")}
      </Button>
    </div>
  );
}

export function SubmitAction(props: ButtonProps): ReactNode {
  return (
    <div className="dialog-actions">
      <Button submits look="primary" {...props} />
    </div>
  );
}
