/** Every way in which someone who has used Skein before gets their identity onto this device. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { LinkDevice } from "./link-device.tsx";
import { PasskeyReturn } from "./passkey-return.tsx";
import { RecoverForm } from "./recover-form.tsx";
import { RestoreForm } from "./restore-form.tsx";
import "./ways-back.css";

type Way = "words" | "link" | "backup" | "owner";

const titles: Readonly<Record<Way, string>> = {
  words: t("Recovery words"),
  link: t("Link your devices"),
  backup: t("Restore from a backup"),
  owner: t("Ask an owner"),
};

const labels: readonly (readonly [Way, string])[] = [
  ["words", t("Use recovery words")],
  ["link", t("I use Skein on another device")],
  ["backup", t("Restore from a backup")],
  ["owner", t("I have none of these")],
];

interface WaysBackProps {
  /** Called when the user wants to paste the link that an owner sent. */
  readonly onJoin: () => void;
  readonly onClose: () => void;
}

export function WaysBack({ onJoin, onClose }: WaysBackProps): ReactNode {
  const [way, setWay] = useState<Way>();
  const [words, setWords] = useState("");
  const back = (): void => setWay(undefined);
  const recoverWith = (typed: string): void => {
    setWords(typed);
    setWay("words");
  };
  return (
    <>
      <h1 className="first-title">{way === undefined ? t("Welcome back") : titles[way]}</h1>
      {way === undefined && (
        <>
          <p className="first-lead">{t("Get your spaces, chats and tasks back on this device.")}</p>
          <div className="ways-back">
            <PasskeyReturn />
            {labels.map(([each, label]) => (
              <Button key={each} wide onPress={() => setWay(each)}>
                {label}
              </Button>
            ))}
          </div>
          <Button look="quiet" wide onPress={onClose}>
            {t("Back")}
          </Button>
        </>
      )}
      {way === "words" && <RecoverForm words={words} onChange={setWords} onClose={back} />}
      {way === "link" && <LinkDevice link={undefined} onWords={recoverWith} onClose={back} />}
      {way === "backup" && <RestoreForm onClose={back} />}
      {way === "owner" && <AskOwner onJoin={onJoin} onClose={back} />}
    </>
  );
}

function AskOwner({ onJoin, onClose }: WaysBackProps): ReactNode {
  return (
    <div className="stack-loose">
      <p>
        {t(
          "An owner of your space can bring you back as the same person. Ask them to do that from the member list, and to send you the link.",
        )}
      </p>
      <p className="panel-quiet">
        {t(
          "Your role, mentions and tasks return. Each private conversation returns when someone in it confirms that it is you. Private notes and the primary owner’s role do not return.",
        )}
      </p>
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          {t("Back")}
        </Button>
        <Button look="primary" onPress={onJoin}>
          {t("Join with a link")}
        </Button>
      </div>
    </div>
  );
}
