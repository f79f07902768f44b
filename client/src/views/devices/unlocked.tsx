/**
 * Asks for a passkey, the recovery words or their passphrase before rendering its children. It
 * skips the question if this device can use the words by itself.
 */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import type { UsedPasskey } from "../../platform/webauthn.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Form } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { mixUpText, wrongRecoveryWordsText } from "./linking-text.ts";
import { PasskeyButton } from "./passkey-button.tsx";
import { useRecoveryMeans } from "./passkey-hooks.ts";
import { passkeysAt } from "./passkey-status.ts";
import { WordsField } from "./words-field.tsx";

type Purpose =
  | "link a device"
  | "sign out a device"
  | "revoke a device"
  | "make a backup"
  | "see the words"
  | "change passkeys"
  | "choose the primary owner";

const prompts: Readonly<Record<Purpose, Record<"passphrase" | "words", string>>> = {
  "link a device": {
    passphrase: t("To link a device, enter the passphrase that protects your recovery words."),
    words: t(
      "To link a device, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
  "sign out a device": {
    passphrase: t("To sign out a device, enter the passphrase that protects your recovery words."),
    words: t(
      "To sign out a device, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
  "revoke a device": {
    passphrase: t("To revoke a device, enter the passphrase that protects your recovery words."),
    words: t(
      "To revoke a device, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
  "make a backup": {
    passphrase: t("To make a backup, enter the passphrase that protects your recovery words."),
    words: t(
      "To make a backup, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
  "see the words": {
    passphrase: t("To see the words, enter the passphrase that protects your recovery words."),
    words: t(
      "To see the words, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
  "change passkeys": {
    passphrase: t("To change passkeys, enter the passphrase that protects your recovery words."),
    words: t(
      "To change passkeys, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
  "choose the primary owner": {
    passphrase: t(
      "To choose the primary owner, enter the passphrase that protects your recovery words.",
    ),
    words: t(
      "To choose the primary owner, enter your recovery words or use a managing device, usually the one you set up first.",
    ),
  },
};

interface UnlockedProps {
  readonly to: Purpose;
  readonly onClose: () => void;
  /** `secret` stays in memory only while this component is mounted. */
  readonly children: (secret: string | undefined) => ReactNode;
}

export function Unlocked({ to, onClose, children }: UnlockedProps): ReactNode {
  const app = useApp();
  const custody = useObservable(app.account.custody);
  const [secret, setSecret] = useState<string>();
  const [text, setText] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const { means, isLoading } = useRecoveryMeans();
  const [isTyping, setTyping] = useState(false);
  if (secret !== undefined || custody === "words") return children(secret);
  if (isLoading) return null;
  const isEncrypted = custody === "passphrase";
  const passkeys = passkeysAt(means, location.hostname);
  if (passkeys.length > 0 && !isTyping) {
    const open = async (given: UsedPasskey): Promise<string | undefined> => {
      const words = await (await app.devices.passkeys()).words(given.secret);
      setSecret(words);
      return words === undefined ? t("This passkey does not open your identity.") : undefined;
    };
    return (
      <div className="dialog-content unlock-form">
        <p className="panel-quiet">{t("Confirm that it is you.")}</p>
        <PasskeyButton
          among={passkeys.map(({ credential }) => credential)}
          onGiven={open}
          startsFocused
        >
          {t("Use my passkey")}
        </PasskeyButton>
        <div className="dialog-actions">
          <Button look="quiet" onPress={onClose}>
            {t("Not now")}
          </Button>
          <Button onPress={() => setTyping(true)}>
            {isEncrypted ? t("Use the passphrase") : t("Use recovery words")}
          </Button>
        </div>
      </div>
    );
  }
  const change = (typed: string): void => {
    setText(typed);
    setProblem(undefined);
  };
  const unlock = (): void => {
    if (isBusy || text === "") return;
    setBusy(true);
    app.account
      .recoveryWords(text)
      .then((words) => {
        setSecret(words);
        const wrong = isEncrypted ? t("Incorrect passphrase.") : wrongRecoveryWordsText;
        if (words === undefined) setProblem(mixUpText(text, "recovery") ?? wrong);
      })
      .catch(() => setProblem(t("That could not be checked. Try again with your recovery words.")))
      .finally(() => setBusy(false));
  };
  return (
    <Form className="dialog-content unlock-form" onSubmit={unlock}>
      <p className="panel-quiet">{prompts[to][isEncrypted ? "passphrase" : "words"]}</p>
      {isEncrypted ? (
        <TextField
          label={t("Recovery passphrase")}
          value={text}
          onChange={change}
          isSecret
          startsFocused
          hint={t("Your recovery words work too.")}
          problem={problem}
        />
      ) : (
        <WordsField
          value={text}
          onChange={change}
          hint={t("This device will not store them.")}
          problem={problem}
        />
      )}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          {t("Not now")}
        </Button>
        <Button submits look="primary" isBusy={isBusy} isDisabled={text === ""}>
          {t("Continue")}
        </Button>
      </div>
    </Form>
  );
}
