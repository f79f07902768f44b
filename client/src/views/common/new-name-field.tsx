/** The field in which a new user enters their name. */
import type { ComponentProps, ReactNode } from "react";
import { t } from "../../language/t.ts";
import { TextField } from "../../ui/field.tsx";
import { useTypedName } from "./typed-name.ts";

type NewNameFieldProps = Omit<ComponentProps<typeof TextField>, "label"> & {
  readonly failed: boolean;
};

export function NewNameField({ failed, ...field }: NewNameFieldProps): ReactNode {
  useTypedName(field.value, field.onChange);
  return (
    <TextField
      label={t("Your name")}
      startsFocused
      autoComplete="nickname"
      maxLength={60}
      problem={failed ? t("The browser could not save it. Please try again.") : undefined}
      {...field}
    />
  );
}
