/** The form that names and creates a space. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { createSpaceWithWelcome, type CreatedSpace } from "./create-space.ts";
import { Form } from "../../ui/form.tsx";
import { useAction } from "../../ui/use-action.ts";

export function SpaceForm({ onFounded }: { readonly onFounded: (founded: CreatedSpace) => void }) {
  const app = useApp();
  const [name, setName] = useState("");
  const trimmed = name.trim();
  const { busy, failed, run } = useAction(() =>
    createSpaceWithWelcome(app, trimmed).then(onFounded),
  );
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
        onChange={setName}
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
