/** The confirmation step of an import that has lists. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import type { Sheet } from "../../model/import/sheet-files.ts";
import { Button } from "../../ui/button.tsx";
import { Form } from "../../ui/form.tsx";
import { PlanFields } from "../lists/files/plan-fields.tsx";

interface SheetChoiceProps {
  readonly guessed: readonly Sheet[];
  readonly onImport: (sheets: readonly Sheet[]) => void;
  readonly onBack: () => void;
}

export function SheetChoice({ guessed, onImport, onBack }: SheetChoiceProps) {
  const [sheets, setSheets] = useState(guessed);
  return (
    <Form className="plan-form" onSubmit={() => onImport(sheets)}>
      <p>{t("Check the type of each column. Values keep their spelling.")}</p>
      {sheets.map((sheet, at) => (
        <fieldset key={at}>
          <legend>
            <bdi>{sheet.title}</bdi>
          </legend>
          <PlanFields
            cells={sheet.cells}
            plan={sheet.plan}
            onChange={(plan) => setSheets(sheets.with(at, { ...sheet, plan }))}
          />
        </fieldset>
      ))}
      <div className="dialog-actions">
        <Button onPress={onBack}>{t("Back")}</Button>
        <Button look="primary" submits>
          {t("Import")}
        </Button>
      </div>
    </Form>
  );
}
