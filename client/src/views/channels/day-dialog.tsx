/** A dialog that jumps to a channel's messages from a chosen date. */
import { useState } from "react";
import { Input, Label, TextField } from "react-aria-components";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { beginningOfDay, isoDay } from "../../ui/time-text.ts";
import { Form } from "../../ui/form.tsx";
import { SubmitAction } from "../../ui/dialog-actions.tsx";

export interface DayDialogProps {
  readonly channel: DocumentId;
  /** The initially selected date. Defaults to today. */
  readonly atMs: number | undefined;
  readonly onClose: () => void;
}

export function DayDialog({ channel, atMs, onClose }: DayDialogProps) {
  const space = useSpace();
  const { go } = useAppNavigation();
  const [today] = useState(() => isoDay(Date.now()));
  const [day, setDay] = useState(() => (atMs === undefined ? today : isoDay(atMs)));
  const beginsMs = beginningOfDay(day);
  return (
    <Dialog title={t("Jump to date")} onClose={onClose}>
      <Form
        className="dialog-content"
        onSubmit={() => {
          if (beginsMs === undefined) return;
          onClose();
          go({ kind: "channel", space: space.tag, channel });
          messageJumpRequest.set({ channel, sinceMs: beginsMs });
        }}
      >
        {/* The native date input handles local formats and has a touch-friendly calendar. */}
        <TextField
          className="field"
          type="date"
          value={day}
          onChange={setDay}
          // oxlint-disable-next-line jsx-a11y/no-autofocus -- the first field of the dialog
          autoFocus
        >
          <Label className="field-label">{t("Date")}</Label>
          <Input className="input" max={today} />
        </TextField>
        <SubmitAction isDisabled={beginsMs === undefined}>{t("Jump")}</SubmitAction>
      </Form>
    </Dialog>
  );
}
