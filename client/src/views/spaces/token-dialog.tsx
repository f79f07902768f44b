/** Asks for the operator's token, which a private relay requires before it accepts new spaces. */
import { useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { TokenAnswer } from "../../engine/api/app.ts";
import { tokenIn } from "../../model/places/setup-token.ts";
import { announce } from "../../ui/announce.tsx";
import { useApp } from "../common/app-context.ts";
import { TextField } from "../../ui/field.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Form } from "../../ui/form.tsx";
import { SubmitAction } from "../../ui/dialog-actions.tsx";

export interface TokenDialogProps {
  readonly space: SpaceTag;
  readonly relay: string;
  readonly onClose: () => void;
}

export function TokenDialog({ space, relay, onClose }: TokenDialogProps) {
  const app = useApp();
  const [token, setToken] = useState("");
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const trimmed = tokenIn(token);
  return (
    <Dialog title={t("Relay token")} onClose={onClose}>
      <Form
        className="dialog-content"
        onSubmit={() => {
          if (trimmed === "" || busy) return;
          setBusy(true);
          app
            .enterToken(space, trimmed)
            .catch((): TokenAnswer => "relay unreachable")
            .then((result) => {
              setBusy(false);
              setProblem(problems[result]);
              if (result !== "taken") return;
              announce(t("The relay accepted the space."));
              onClose();
            })
            .catch(() => {});
        }}
      >
        <TextField
          label={t("Token for new spaces at {relay}", { relay })}
          value={token}
          onChange={(text) => {
            setToken(text);
            setProblem(undefined);
          }}
          hint={t(
            "Ask the relay’s operator for it. It is saved on this device. People you invite do not need it.",
          )}
          problem={problem}
          startsFocused
        />
        <SubmitAction isDisabled={trimmed === ""} isBusy={busy}>
          {t("Use token")}
        </SubmitAction>
      </Form>
    </Dialog>
  );
}

const problems: Readonly<Record<TokenAnswer, string | undefined>> = {
  taken: undefined,
  "wrong token": t("Incorrect token. Check that you copied all of it."),
  "too fast": t("Too many attempts. Wait a minute and try again."),
  "relay unreachable": t("The relay is not responding. Nothing is lost; try again in a moment."),
};
