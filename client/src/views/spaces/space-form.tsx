/** The form that names and creates a space. */
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { createSpaceWithWelcome, type CreatedSpace } from "./create-space.ts";
import { Form } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { useAction } from "../../ui/use-action.ts";

export function SpaceForm({ onFounded }: { readonly onFounded: (founded: CreatedSpace) => void }) {
  const app = useApp();
  const draft = useFormDraft("new-space", { name: "" });
  const { name } = draft.values;
  const trimmed = name.trim();
  const { busy, failed, run } = useAction(async () => {
    const created = await createSpaceWithWelcome(app, trimmed);
    draft.discard();
    onFounded(created);
  });
  return (
    <Form
      className="first-form"
      onSubmit={() => {
        if (trimmed !== "") run();
      }}
    >
      <TextField
        label={t("Name of the space")}
        value={name}
        onChange={(next) => draft.change({ name: next })}
        placeholder={t("Garden, Family, Team …")}
        maxLength={60}
        startsFocused
        problem={failed ? t("The browser could not save the space. Please try again.") : undefined}
      />
      <Button submits look="primary" wide isDisabled={trimmed === ""} isBusy={busy}>
        {t("Create space")}
      </Button>
    </Form>
  );
}
