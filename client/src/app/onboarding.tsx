/** Onboarding: the user enters a name, then creates or joins a space. No account is needed. */
import { useRef, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../language/t.ts";
import { useApp, useAppNavigation } from "../views/common/app-context.ts";
import { rich } from "../ui/rich.tsx";
import { attempt } from "../ui/attempt.ts";
import { Avatar } from "../ui/avatar.tsx";
import { Button } from "../ui/button.tsx";
import { NewNameField } from "../views/common/new-name-field.tsx";
import { Mark } from "../ui/mark.tsx";
import { later, Meanwhile } from "../ui/later.tsx";
import { useObservable } from "../ui/observable.ts";
import { InstallFirst } from "../views/devices/install-first.tsx";
import { installation } from "../views/devices/installation.ts";
import { InstallHint } from "../views/devices/install-hint.tsx";
import { JoinRequestList } from "../views/invites/join-request-list.tsx";
import { JoinForm } from "../views/invites/join-form.tsx";
import { linksDevice } from "../model/places/place.ts";
import { LanguagePicker } from "../views/settings/language-picker.tsx";
import { SpaceForm } from "../views/spaces/space-form.tsx";
import { ProblemList } from "../views/spaces/problems-bar.tsx";
import { Form } from "../ui/form.tsx";
import { useAction } from "../ui/use-action.ts";
import "./first-minute.css";

const loadReturning = () => import("../views/devices/returning-steps.ts");
const LinkDevice = later(async () => (await loadReturning()).LinkDevice);
const WaysBack = later(async () => (await loadReturning()).WaysBack);
const Arriving = later(async () => (await loadReturning()).Arriving);

export interface OnboardingProps {
  /** The link that the user opened: an invite to join with, or a link from another device. */
  readonly link: string | undefined;
  readonly onLinkDone: () => void;
}

export function Onboarding({ link, onLinkDone }: OnboardingProps) {
  const { app, go } = useAppNavigation();
  const me = useObservable(app.me);
  const [isJoining, setJoining] = useState(false);
  const [wantsBack, setWantsBack] = useState(false);
  /** The link in the join form, which is kept while the form is not shown. */
  const typed = useRef<string>(undefined);
  const [kept, setKept] = useState<string>();
  const [hasSkipped, setSkipped] = useState(false);
  const [wasNew] = useState(me === undefined);
  const isLinked = wasNew && me?.isFurther === true;
  const device = link !== undefined && linksDevice(link) ? link : undefined;
  const invite = device === undefined ? (link ?? kept) : undefined;
  const isReturning = wantsBack && me === undefined;
  const [staysInBrowser, setStaysInBrowser] = useState(!installation().installsFirst);
  const asksInstall =
    !staysInBrowser &&
    me === undefined &&
    invite !== undefined &&
    invite.startsWith(`${location.origin}/`);
  const endJoining = (): void => {
    onLinkDone();
    setJoining(false);
    setKept((typed.current = undefined));
  };
  const step = () => {
    if (!isLinked && device !== undefined) {
      return (
        <>
          <h1 className="first-title">{t("Link your devices")}</h1>
          <LinkDevice link={device} onClose={onLinkDone} />
        </>
      );
    }
    if (isReturning) {
      return (
        <WaysBack
          onJoin={() => {
            endJoining();
            setJoining(true);
            setWantsBack(false);
          }}
          onClose={() => setWantsBack(false)}
        />
      );
    }
    // The invite may lead to a space that is about to return.
    if (isLinked && !hasSkipped)
      return <Arriving invite={invite} onDone={onLinkDone} onSkip={() => setSkipped(true)} />;
    // This step also asks a new user's name, and stays mounted while that is saved.
    if (invite !== undefined || isJoining) {
      return (
        <>
          <h1 className="first-title">{isJoining ? t("Join a space") : t("You’re invited")}</h1>
          <JoinForm
            link={invite}
            startsFocused={invite === undefined}
            onJoined={(space, place) => {
              endJoining();
              // Back leads from the conversation to the list, not out of the app.
              go({ kind: "space", space, list: undefined }, { replace: true });
              if (place.kind === "channel") go(place);
            }}
            onRead={(text) => (typed.current = text)}
            installFirst={
              asksInstall && <InstallFirst link={invite} onSkip={() => setStaysInBrowser(true)} />
            }
            onCancel={endJoining}
          />
        </>
      );
    }
    if (me === undefined) return <NameStep />;
    return me.isFurther && !hasSkipped ? (
      <Arriving invite={undefined} onDone={onLinkDone} onSkip={() => setSkipped(true)} />
    ) : (
      <SpaceStep name={me.name} onJoin={() => setJoining(true)} onLinkDone={onLinkDone} />
    );
  };
  return (
    <main className="first" data-region="content">
      <ProblemList hasDetails={false} />
      <div className="first-inner">
        <Mark size={44} />
        <Meanwhile>{step()}</Meanwhile>
        {me === undefined && !isReturning && device === undefined && (
          <Button
            wide
            onPress={() => {
              if (typed.current !== undefined && typed.current !== link) {
                onLinkDone();
                setKept(typed.current);
              }
              setWantsBack(true);
            }}
          >
            {t("I have used Skein before")}
          </Button>
        )}
        {me === undefined && !isReturning && (
          <InstallHint link={link} onJoin={isJoining ? undefined : () => setJoining(true)} />
        )}
        {(me === undefined || invite !== undefined) && !isReturning && (
          <LanguagePicker link={link} />
        )}
      </div>
    </main>
  );
}

function NameStep() {
  const app = useApp();
  const [name, setName] = useState("");
  const trimmed = name.trim();
  const { busy, failed, run } = useAction(() => app.introduce(trimmed));
  return (
    <>
      <h1 className="first-title">{t("Welcome to Skein")}</h1>
      <p className="first-lead">
        {t("Notes and chat that live on your devices, work offline, and that no server can read.")}
      </p>
      <Form
        className="first-form"
        onSubmit={() => {
          if (trimmed !== "") run();
        }}
      >
        <NewNameField
          value={name}
          onChange={setName}
          failed={failed}
          hint={t("Others will see this name. You can change it at any time.")}
          after={
            <span className="first-avatar" aria-hidden="true">
              <Avatar id={trimmed === "" ? undefined : "000006"} name={trimmed} size={36} />
            </span>
          }
        />
        <Button submits look="primary" wide isDisabled={trimmed === ""} isBusy={busy}>
          {t("Continue")}
        </Button>
      </Form>
      <p className="first-fine">{t("No account, no e-mail address, no password.")}</p>
    </>
  );
}

interface SpaceStepProps extends Pick<OnboardingProps, "onLinkDone"> {
  readonly onJoin: () => void;
  readonly name: string;
}

function SpaceStep({ name, onJoin, onLinkDone }: SpaceStepProps) {
  const { app, go } = useAppNavigation();
  const away = useObservable(app.away);
  const open = (space: SpaceTag) => {
    onLinkDone();
    go({ kind: "space", space, list: undefined }, { replace: true });
  };
  return (
    <>
      <h1 className="first-title">{rich("Hello, {name}", { name: <bdi>{name}</bdi> })}</h1>
      <p className="first-lead">
        {t("A space holds the notes and channels of a group, or just your own.")}
      </p>
      <SpaceForm
        onFounded={({ space, welcome }) => {
          onLinkDone();
          go(
            welcome === undefined
              ? { kind: "space", space, list: undefined }
              : { kind: "note", space, note: welcome },
            { replace: true },
          );
        }}
      />
      <div className="first-or">
        <span>{t("or")}</span>
      </div>
      <Button wide onPress={onJoin}>
        {t("Join with a link")}
      </Button>
      <JoinRequestList />
      {away.map((removedSpace) => (
        <Button
          key={removedSpace.tag}
          wide
          onPress={() =>
            attempt(
              app.joining.bringBack(removedSpace.tag).then((isRestored) => {
                if (isRestored) open(removedSpace.tag);
              }),
              t("It could not be opened. Please try again."),
            )
          }
        >
          {t("Open {space} on this device", { space: removedSpace.name })}
        </Button>
      ))}
    </>
  );
}
