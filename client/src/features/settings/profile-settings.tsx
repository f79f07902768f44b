/** The name and avatar that other members see. */
import { useState } from "react";
import { useApp } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Form } from "../../ui/form.tsx";

export function ProfileSettings() {
  const app = useApp();
  const me = useObservable(app.me);
  const [name, setName] = useState(me?.name ?? "");
  const trimmed = name.trim();
  const changed = trimmed !== "" && trimmed !== me?.name;
  return (
    <>
      <Form
        onSubmit={() => {
          if (!changed) return;
          app.rename(trimmed).then(
            () => showNotice("Name updated."),
            () => showNotice("The name could not be saved. Please try again."),
          );
        }}
      >
        <TextField
          label="Display name"
          value={name}
          onChange={setName}
          maxLength={60}
          autoComplete="nickname"
          hint="Visible to members of your spaces."
          after={
            <Button submits look={changed ? "primary" : "plain"} isDisabled={!changed}>
              Save
            </Button>
          }
        />
      </Form>
      {me !== undefined && (
        <p className="settings-me">
          <Avatar id={me.member} name={trimmed || me.name} size={36} />
          <span>
            Your colour is assigned automatically and is the same in every space. Device ID:{" "}
            <code>{me.device.slice(0, 8)}</code>
          </span>
        </p>
      )}
    </>
  );
}
