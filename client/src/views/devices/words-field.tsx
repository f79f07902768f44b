/** The field for recovery words. They can be typed, pasted, read from a file or filled in by a password manager. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { pickFiles } from "../../ui/pick-files.ts";
import { readWordsFile } from "./words-file.ts";

interface WordsFieldProps {
  readonly value: string;
  readonly onChange: (words: string) => void;
  readonly hint: string;
  readonly problem: string | undefined;
}

export function WordsField({ value, onChange, hint, problem }: WordsFieldProps): ReactNode {
  const [fileProblem, setFileProblem] = useState<string>();
  // Password managers fill only password fields, in which twelve words are hard to type.
  const [isPassword, setPassword] = useState(false);
  const change = (words: string): void => {
    setFileProblem(undefined);
    onChange(words);
  };
  const read = async ([file]: File[]): Promise<void> => {
    if (file === undefined) return;
    const result = await readWordsFile(file);
    if ("words" in result) change(result.words);
    else setFileProblem(result.problem);
  };
  return (
    <div className="stack">
      <TextField
        key={String(isPassword)}
        label={t("Your recovery words")}
        value={value}
        onChange={change}
        startsFocused
        isSecret={isPassword}
        autoComplete={isPassword ? "current-password" : "off"}
        hint={isPassword ? t("Choose Skein in your password manager, or paste from it.") : hint}
        problem={fileProblem ?? problem}
      />
      <div className="button-row">
        <Button
          size="small"
          onPress={() => pickFiles(false, read, { accept: "", multiple: false })}
        >
          {t("Choose file")}
        </Button>
        <Button size="small" onPress={() => setPassword(!isPassword)}>
          {isPassword ? t("Type them instead") : t("Use a password manager")}
        </Button>
      </div>
    </div>
  );
}
