/**
 * Dialogs for verifying a member's keys. Two users either compare a safety number on their screens,
 * or one scans the other's QR code, which opens Skein and compares automatically.
 */
import { useCallback, useState } from "react";
import { ShieldCheck } from "lucide-react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import type { Space } from "../../engine/space.ts";
import { rich } from "../../ui/rich.tsx";
import { QrCode } from "../../ui/qr-code.tsx";
import { useApp, useSpace } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useOpen } from "../../ui/use-open.ts";
import { compareLink, type Compared, comparedWith } from "./compare-link.ts";
import { namesakeWarning } from "./safety-text.ts";
import "./compare-dialog.css";

interface CloseProps {
  readonly onClose: () => void;
}

const noop = () => {};

/** @param member undefined to show the safety number of the whole member list. */
export function CompareDialog({
  member,
  onClose,
}: CloseProps & { readonly member: MemberId | undefined }) {
  const space = useSpace();
  const row = useObservable(space.members).find(({ id }) => id === member);
  const ask = useCallback(() => space.people.safetyNumber(member), [space, member]);
  const asked = useOpen(ask, noop);
  if (asked.kind === "failed") throw asked.error;
  const digits = asked.kind === "open" ? asked.value : undefined;
  if (member === undefined) {
    return (
      <Dialog title={t("Safety number of all members")} size="wide" onClose={onClose}>
        <div className="dialog-content">
          <p>
            {t(
              "Read this number to each other. Everyone with the same number sees the same members, keys and roles.",
            )}
          </p>
          <Digits digits={digits} />
          <p className="panel-quiet">
            {t("It changes when someone joins, leaves or changes role.")}
          </p>
        </div>
      </Dialog>
    );
  }
  if (row === undefined) return null;
  const isKnown = asked.kind !== "open" || digits !== undefined;
  return (
    <Dialog
      title={t("Safety number with {name}", { name: row.name })}
      size="wide"
      onClose={onClose}
    >
      <div className="dialog-content">
        {isKnown ? (
          <>
            <Namesake member={row} />
            <p>
              {t(
                "Compare this number with {name} in person or on a call. If it matches, this member is who you think they are and no one is intercepting your messages.",
                { name: row.name },
              )}
            </p>
            <div className="safety">
              <Digits digits={digits} />
              {digits !== undefined && <Code digits={digits} />}
            </div>
            <Verdict space={space} member={row} />
          </>
        ) : (
          <p>
            {t("The safety number will be available once {name} has joined.", { name: row.name })}
          </p>
        )}
      </div>
    </Dialog>
  );
}

function Code({ digits }: { readonly digits: string }) {
  const me = useObservable(useApp().me);
  if (me === undefined) return null;
  const link = compareLink(location.origin, me.member, digits);
  return (
    <figure className="safety-code">
      <QrCode text={link} label={t("QR code of this safety number")} />
      <figcaption>{t("Or let them scan this with their phone’s camera.")}</figcaption>
    </figure>
  );
}

function Namesake({ member }: { readonly member: MemberRow }) {
  const text = namesakeWarning(member);
  return (
    text && (
      <p className="safety-notice">
        <Shape of="alert" />
        <bdi>{text}</bdi>
      </p>
    )
  );
}

/** Shows the number in groups of five digits, for reading aloud. */
function Digits({ digits }: { readonly digits: string | undefined }) {
  const groups = digits?.match(/\d{5}/gu) ?? [];
  return (
    <p
      className="safety-digits"
      dir="ltr"
      aria-busy={digits === undefined}
      data-testid="safety-number"
    >
      {groups.map((group, at) => (
        // Two groups can be equal, so the position is the key.
        <span key={at}>{group} </span>
      ))}
    </p>
  );
}

function Verdict({ space, member }: { readonly space: Space; readonly member: MemberRow }) {
  const { id, name, isVerified } = member;
  const set = (to: boolean) =>
    attempt(space.people.setVerified(id, to), t("That could not be saved. Please try again."));
  return (
    <>
      {isVerified && (
        <p className="safety-same">
          <ShieldCheck aria-hidden />
          <span>{t("{name} is marked as verified on all your devices.", { name })}</span>
        </p>
      )}
      <div className="dialog-actions">
        {isVerified ? (
          <Button onPress={() => set(false)}>{t("Clear verification")}</Button>
        ) : (
          <Button look="primary" startsFocused onPress={() => set(true)}>
            {t("Mark as verified")}
          </Button>
        )}
      </div>
    </>
  );
}

/** Shows the result of comparing a scanned code with the keys known on this device. */
export function ComparedDialog({ link, onClose }: CloseProps & { readonly link: string }) {
  const app = useApp();
  const ask = useCallback(() => comparedWith(app, link), [app, link]);
  const asked = useOpen<Compared>(ask, noop);
  if (asked.kind === "failed") throw asked.error;
  if (asked.kind === "opening") return null;
  return (
    <Dialog title={t("Safety number")} onClose={onClose}>
      <div className="dialog-content">
        <Outcome compared={asked.value} onClose={onClose} />
      </div>
    </Dialog>
  );
}

function Outcome({ compared, onClose }: CloseProps & { readonly compared: Compared }) {
  const [isSaved, setSaved] = useState(false);
  switch (compared.kind) {
    case "same": {
      const { space, member } = compared;
      return (
        <>
          <p className="safety-same">
            <ShieldCheck aria-hidden />
            <span>
              {t(
                "The numbers match. If {name} showed you this code, no one is intercepting your messages.",
                { name: member.name },
              )}
            </span>
          </p>
          <div className="dialog-actions">
            {isSaved ? (
              <Button look="primary" startsFocused onPress={onClose}>
                {t("Done")}
              </Button>
            ) : (
              <Button
                look="primary"
                startsFocused
                onPress={() => {
                  const keeping = space.people
                    .setVerified(member.id, true)
                    .then(() => setSaved(true));
                  attempt(keeping, t("That could not be saved. Please try again."));
                }}
              >
                {t("Mark as verified")}
              </Button>
            )}
          </div>
        </>
      );
    }
    case "other":
      return (
        <p className="safety-notice" role="alert">
          <Shape of="alert" />
          <span>
            {rich(
              "The numbers do <b>not</b> match. {name} has different keys for you, so someone may be intercepting your messages. Do not share anything confidential here, and tell an owner of the space.",
              { name: compared.member.name, b: <b /> },
            )}
          </span>
        </p>
      );
    case "nobody":
      return (
        <p className="safety-notice" role="alert">
          <Shape of="alert" />
          <span>
            {t(
              "This code does not match anyone in your spaces. The person who showed it is not the member you expect, or is using a device they have not linked.",
            )}
          </span>
        </p>
      );
    case "no code":
      return <p>{t("This code is invalid. Scan it again.")}</p>;
  }
}
