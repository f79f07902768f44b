/** The ways into a call, which every page shows. The rest loads once there is a call. */
import { type ReactNode, useEffect, useState } from "react";
import { Phone, Video } from "lucide-react";
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import type { Calls } from "../../runtime/calls/api.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import type { ChannelPart } from "../../runtime/conversations/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Failure } from "../../ui/failure.tsx";
import { Meanwhile } from "../../ui/later.tsx";
import { Menu } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";
import { useMayPost } from "../common/moderating.tsx";
import { useCalls, useJoin } from "./use-calls.ts";
import { CallBars, loadCallViews, SwitchCallDialog } from "./lazy-calls.ts";

type Join = ReturnType<typeof useJoin>;

/** Like `useJoin`, but it asks before it ends the current call. The caller renders the question. */
function useJoinOrAsk(calls: Calls | undefined): readonly [join: Join, question: ReactNode] {
  const join = useJoin(calls);
  const [asked, setAsked] = useState<Parameters<Join>>();
  const question = calls && asked && (
    <Meanwhile>
      <SwitchCallDialog
        calls={calls}
        onConfirm={() => join(...asked)}
        onClose={() => setAsked(undefined)}
      />
    </Meanwhile>
  );
  const joinOrAsk: Join = (place, request) => {
    const { channel = place.channel } = calls?.current.get() ?? {};
    if (channel === place.channel) join(place, request);
    else setAsked([place, request]);
  };
  return [joinOrAsk, question];
}

export interface CallButtonProps {
  readonly channel: ChannelRow;
}

export function CallButton({ channel }: CallButtonProps): ReactNode {
  const space = useSpace();
  const calls = useCalls();
  const [join, question] = useJoinOrAsk(calls);
  const current = useMaybeObservable(calls?.current);
  const { isDeserted, parts = [] } = useObservable(space.conversation) ?? {};
  const isRemoved = useObservable(space.isRemoved);
  const isRemovedFromSpace = useMaybeObservable(
    useApp().space(space.within ?? space.tag)?.isRemoved,
  );
  const isClosed = isRemoved || isRemovedFromSpace || isDeserted || isArchivedOrLeft(channel);
  if (!useMayPost(channel.id) || isClosed) return null;
  const isInCall = [channel.id, ...parts.map((part) => part.channel)].some(
    (id) => id === current?.channel,
  );
  const start = (video: boolean): void =>
    join({ space: space.tag, channel: channel.id }, { kind: "start", video });
  const entries = [
    {
      id: "voice",
      label: t("Voice call"),
      icon: <Phone aria-hidden />,
      onAction: () => start(false),
    },
    {
      id: "video",
      label: t("Video call"),
      icon: <Video aria-hidden />,
      onAction: () => start(true),
    },
  ];
  return (
    <>
      <Menu label={t("Start a call")} groups={[entries]} placement="bottom end">
        <IconButton label={t("Start a call")} isDisabled={!calls || isInCall}>
          <Phone aria-hidden />
        </IconButton>
      </Menu>
      {question}
    </>
  );
}

export interface CallInvitationProps {
  readonly parts: readonly ChannelPart[];
}

/** Shows who is in the channel's call, unless the user is. */
export function CallInvitation({ parts }: CallInvitationProps): ReactNode {
  const calls = useCalls();
  const [join, question] = useJoinOrAsk(calls);
  const call = useMaybeObservable(calls?.live)?.find(({ space, channel }) =>
    parts.some((part) => part.space.tag === space && part.id === channel),
  );
  if (call === undefined || call.caller !== undefined) return null;
  const names = formatNames(call.members.map(({ name }) => name));
  return (
    <div className="channel-archived">
      <output>{t("In a call: {names}", { names })}</output>
      <Button
        size="small"
        look="primary"
        icon={<Phone aria-hidden />}
        onPress={() => join(call, { kind: "join", video: false, showsVideo: call.hasVideo })}
      >
        {t("Join call")}
      </Button>
      {question}
    </div>
  );
}

/** Marks a chat's row in a list. */
export function CallSign(): ReactNode {
  return (
    <>
      <Phone className="row-sign row-call" fill="currentColor" aria-hidden />
      <span className="visually-hidden">, {t("call in progress")}</span>
    </>
  );
}

/** The incoming call, the bar of the current call, and the reason why a call ended. */
export function CallLayer(): ReactNode {
  const calls = useCalls();
  const current = useMaybeObservable(calls?.current);
  const isRinging = useMaybeObservable(calls?.live)?.some(({ caller }) => caller !== undefined);
  useEffect(() => calls?.show(), [calls]);
  useEffect(
    () =>
      calls?.onEnded.on((end) => {
        if (end === "hung up") return;
        const showing = loadCallViews().then(({ endText }) => showNotice(endText(end)));
        attempt(showing, t("The call has ended."));
      }),
    [calls],
  );
  if (calls === undefined || (current === undefined && isRinging !== true)) return null;
  return (
    <Failure title={t("Part of this page could not be shown")}>
      <Meanwhile>
        <CallBars calls={calls} />
      </Meanwhile>
    </Failure>
  );
}
