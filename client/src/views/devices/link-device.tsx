/**
 * The device linking flow, for both the new and the existing device. One device shows a code and
 * the other opens it. Both then show six digits, which the user confirms are the same. Opening a
 * link alone shares nothing.
 */
import { useCallback, useEffect, useRef, useState } from "react";
import { Copy } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Engine } from "../../engine/engine.ts";
import { rich } from "../../ui/rich.tsx";
import { QrCode } from "../../ui/qr-code.tsx";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyShown } from "../../ui/clipboard.ts";
import { Disclosure } from "../../ui/disclosure.tsx";
import { TextField } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Unlocked } from "./unlocked.tsx";
import { SaveWordsPrompt } from "./save-words-prompt.tsx";
import {
  linkingEndedMessages,
  linkingRefusalText,
  mixUpText,
  oneTimeCode,
} from "./linking-text.ts";
import type { Linking } from "../../engine/api/devices.ts";
import { outdatedText } from "../../runtime/api/problem-text.ts";
import { Form, FormError } from "../../ui/form.tsx";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import "../../ui/dialog.css";
import "./link-device.css";

export interface LinkDeviceProps {
  /** The link of the other device, if it was opened here. */
  readonly link: string | undefined;
  /** Called to continue with recovery words that were entered in place of a code. */
  readonly onWords?: (words: string) => void;
  readonly onClose: () => void;
}

export function LinkDevice(props: LinkDeviceProps) {
  // Use the initial value, because a new device receives its identity during this flow.
  const [wasNew] = useState(useApp().me.get() === undefined);
  if (wasNew) return <LinkingFlow {...props} secret={undefined} />;
  return (
    <Unlocked to="link a device" onClose={props.onClose}>
      {(secret) => <LinkingFlow {...props} secret={secret} />}
    </Unlocked>
  );
}

function LinkingFlow({
  link,
  onWords,
  onClose,
  secret,
}: LinkDeviceProps & { readonly secret: string | undefined }) {
  const app = useApp();
  const isNew = useObservable(app.me) === undefined;
  const [linking, setLinking] = useState<Linking>();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const open = useRef<Linking>(undefined);
  const isUnmounted = useRef(false);

  const follow = useCallback((beginning: ReturnType<Engine["account"]["link"]>) => {
    beginning
      .then((result) => {
        if (result === "restored") return;
        if (result.kind === "refusal") return setProblem(linkingRefusalText(result));
        if (isUnmounted.current) return result.close();
        open.current = result;
        setLinking(result);
      })
      .catch(() => setProblem(t("Linking failed in this browser. Please try again.")))
      .finally(() => setBusy(false));
  }, []);
  const begin = (linkOrWords: string | undefined) => {
    setBusy(true);
    setProblem(undefined);
    follow(app.account.link(linkOrWords, { secret }));
  };
  useEffect(() => {
    isUnmounted.current = false;
    return () => {
      isUnmounted.current = true;
      open.current?.close();
    };
  }, []);
  const shows = !isNew && link === undefined;
  useEffect(() => {
    if (shows) follow(app.account.link(undefined, { secret }));
  }, [shows, follow, app, secret]);

  if (linking !== undefined) {
    return (
      <Steps
        linking={linking}
        isNew={isNew}
        onClose={onClose}
        onAgain={() => {
          linking.close();
          setLinking(undefined);
          if (shows) begin(undefined);
        }}
      />
    );
  }
  if (link !== undefined) {
    return (
      <div className="linking stack-loose">
        <p className="panel-quiet">
          {isNew
            ? t(
                "This link came from your other device. Everything you have there will sync to this one.",
              )
            : t(
                "The device that showed this link will get access to everything you have here. Continue only if it is yours and you have it with you.",
              )}
        </p>
        <FormError>{problem}</FormError>
        <div className="dialog-actions">
          <Button look="quiet" onPress={onClose}>
            {t("Not now")}
          </Button>
          <Button look="primary" startsFocused isBusy={busy} onPress={() => begin(link)}>
            {isNew ? t("Link this device") : t("Link that device")}
          </Button>
        </div>
      </div>
    );
  }
  return isNew ? (
    <Entry busy={busy} problem={problem} onBegin={begin} onWords={onWords} onClose={onClose} />
  ) : (
    <FormError>{problem}</FormError>
  );
}

interface EntryProps {
  readonly busy: boolean;
  readonly problem: string | undefined;
  readonly onBegin: (linkOrWords: string | undefined) => void;
  readonly onWords: LinkDeviceProps["onWords"];
  readonly onClose: () => void;
}

function Entry({ busy, problem, onBegin, onWords, onClose }: EntryProps) {
  const [text, setText] = useState("");
  const [tried, setTried] = useState("");
  const mixUp = mixUpText(text, "linking");
  return (
    <Form
      className="linking stack-loose"
      onSubmit={() => {
        if (text.trim() === "" || busy) return;
        setTried(text);
        if (mixUp === undefined) onBegin(text);
      }}
    >
      <p className="panel-quiet">
        {rich(
          "On your other device, open <b>Settings</b>, go to Devices and recovery, and choose <b>Link a device</b>. Scan the QR code with this device’s camera, or enter the link.",
          { b: <b /> },
        )}
      </p>
      <TextField
        label={t("Link or one-time code")}
        value={text}
        onChange={setText}
        startsFocused
        problem={text === tried ? (mixUp ?? problem) : undefined}
      />
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          {t("Back")}
        </Button>
        <Button isDisabled={busy} onPress={() => onBegin(undefined)}>
          {t("Show a code here")}
        </Button>
        <Button
          submits
          look={text.trim() === "" ? "plain" : "primary"}
          isDisabled={text.trim() === ""}
          isBusy={busy}
        >
          {t("Continue")}
        </Button>
      </div>
      {mixUp !== undefined && onWords !== undefined && (
        <Button wide onPress={() => onWords(text)}>
          {t("Use recovery words")}
        </Button>
      )}
    </Form>
  );
}

interface StepsProps {
  readonly linking: Linking;
  readonly isNew: boolean;
  readonly onAgain: () => void;
  readonly onClose: () => void;
}

function Steps({ linking, isNew, onAgain, onClose }: StepsProps) {
  const state = useObservable(linking.state);
  switch (state.kind) {
    case "waiting":
      return linking.shown === undefined ? (
        <div className="linking stack-loose">
          <output>{t("Looking for the other device …")}</output>
          <p className="panel-quiet">{t("Keep Skein open there, with the code on its screen.")}</p>
          <Cancel onClose={onClose} />
        </div>
      ) : (
        <Code {...linking.shown} isNew={isNew} onClose={onClose} />
      );
    case "comparing":
      return (
        <div className="linking stack-loose">
          <p>
            {state.agreed
              ? t("Now confirm on the other device.")
              : t("Does your other device show the same six digits?")}
          </p>
          <output
            className="linking-digits"
            dir="ltr"
            aria-label={state.digits.replaceAll(/\d/g, "$& ")}
          >
            {state.digits.slice(0, 3)} {state.digits.slice(3)}
          </output>
          {state.agreed ? (
            <Cancel onClose={onClose} />
          ) : (
            <div className="dialog-actions">
              <Button look="danger" onPress={() => linking.compared(false)}>
                {t("No, they differ")}
              </Button>
              <Button look="primary" onPress={() => linking.compared(true)}>
                {t("Yes, they match")}
              </Button>
            </div>
          )}
        </div>
      );
    case "linked":
      return (
        <div className="linking stack-loose">
          <output>
            {isNew
              ? t("This device is now linked.")
              : t("The other device is now linked. Your spaces are syncing to it.")}
          </output>
          {!isNew && <SaveWordsPrompt />}
          <DoneAction onPress={onClose} />
        </div>
      );
    case "no relay":
      return (
        <div className="linking stack-loose">
          <FormError>
            {state.outdated !== undefined
              ? t("{sentence}.", { sentence: outdatedText(state.outdated, state.relay) })
              : state.needsToken
                ? t(
                    "The relay {relay} is private. To link a device, first join a space there or enter the operator’s token. If you are a member, ask the operator to raise SKEIN_MEMBER_SPACES.",
                    { relay: state.relay },
                  )
                : t(
                    "The relay {relay} is not responding, and both devices need it to link. Retrying automatically.",
                    { relay: state.relay },
                  )}
          </FormError>
          <Cancel onClose={onClose} />
        </div>
      );
    case "ended":
      return (
        <div className="linking stack-loose">
          <FormError>{linkingEndedMessages[state.why]}</FormError>
          <div className="dialog-actions">
            <Button look="quiet" onPress={onClose}>
              {t("Close")}
            </Button>
            <Button look="primary" startsFocused onPress={onAgain}>
              {t("Start over")}
            </Button>
          </div>
        </div>
      );
  }
}

interface CodeProps {
  readonly link: string;
  readonly words: string;
  readonly isNew: boolean;
  readonly onClose: () => void;
}

function Code({ link, words, isNew, onClose }: CodeProps) {
  return (
    <div className="linking stack-loose">
      <p className="panel-quiet">
        {isNew
          ? t("Scan this with the device where you already use Skein, or open the link there.")
          : t("Scan this with your new device, or open the link there.")}
      </p>
      <QrCode text={link} label={t("QR code that links the other device")} />
      <TextField
        label={t("Link")}
        value={link}
        isReadOnly
        hint={t(
          "Use this only for your own devices. It works once, for ten minutes, while this dialog is open.",
        )}
        after={
          <Button icon={<Copy aria-hidden />} onPress={() => copyShown(link, t("Link copied."))}>
            {t("Copy")}
          </Button>
        }
      />
      {!isNew && (
        <Disclosure label={t("Type a one-time code instead")}>
          <p className="panel-quiet">
            {rich(
              "On the new device, choose <b>I have used Skein before</b>, then <b>I use Skein on another device</b>, and type this code. Do not keep it: it cannot recover anything.",
              { b: <b /> },
            )}
          </p>
          <p className="linking-words" dir="ltr">
            {oneTimeCode(words)}
          </p>
        </Disclosure>
      )}
      <Cancel onClose={onClose} />
    </div>
  );
}

const Cancel = ({ onClose }: { readonly onClose: () => void }) => (
  <div className="dialog-actions">
    <Button look="quiet" onPress={onClose}>
      {t("Cancel")}
    </Button>
  </div>
);
