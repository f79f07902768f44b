/** The theme, which applies to all linked devices. */
import { Label, RadioButton, RadioField, RadioGroup } from "react-aria-components";
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { useObservable } from "../../ui/observable.ts";
import { showTheme, themeOf, themeSetting, type Theme } from "../../ui/theme.ts";

const themes: readonly { readonly value: Theme; readonly label: string }[] = [
  { value: "system", label: t("System") },
  { value: "light", label: t("Light") },
  { value: "dark", label: t("Dark") },
];

export function AppearanceSettings() {
  const app = useApp();
  const theme = themeOf(useObservable(app.setting(themeSetting)));
  return (
    <RadioGroup
      className="field"
      value={theme}
      onChange={(value) => {
        const chosen = themeOf(value);
        showTheme(chosen);
        attempt(app.setSetting(themeSetting, chosen), t("The theme could not be saved."));
      }}
    >
      <Label className="field-label">{t("Theme")}</Label>
      <div className="segments">
        {themes.map(({ value, label }) => (
          <RadioField key={value} value={value}>
            <RadioButton className="segment">{label}</RadioButton>
          </RadioField>
        ))}
      </div>
    </RadioGroup>
  );
}
