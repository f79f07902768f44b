/** Edits the name of the user or of a space. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Form } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { showNotice } from "../../ui/notices.tsx";

interface NameFormProps {
  readonly label: string;
  readonly hint: string;
  readonly autoComplete: "nickname" | "off";
  readonly current: string;
  readonly onSave: (name: string) => Promise<void>;
}

export function NameForm({ current, onSave, ...field }: NameFormProps): ReactNode {
  const draft = useFormDraft(`${field.label}/${current}`, { name: current });
  const { name } = draft.values;
  const trimmed = name.trim();
  const changed = trimmed !== "" && trimmed !== current;
  const save = (): void => {
    if (!changed) return;
    onSave(trimmed).then(
      () => {
        draft.discard();
        showNotice(t("Name updated."));
      },
      () => showNotice(t("The name could not be saved. Please try again.")),
    );
  };
  return (
    <Form onSubmit={save}>
      <TextField
        {...field}
        value={name}
        onChange={(next) => draft.change({ name: next })}
        maxLength={60}
        after={
          <Button submits look={changed ? "primary" : "plain"} isDisabled={!changed}>
            {t("Save")}
          </Button>
        }
      />
    </Form>
  );
}
