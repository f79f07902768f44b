/** Renders a message's Markdown tokens as React elements. The text is never interpreted as HTML. */
import { createContext, memo, useContext, useMemo } from "react";
import { t } from "../../language/t.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useShown } from "../../ui/observable.ts";
import { everyone, isMentionOf, type Inline, slotName } from "../../model/chat/inlines.ts";
import { isMostlyRightToLeft } from "../../model/text/direction.ts";
import { linkLabel } from "../../model/text/linkify.ts";
import { type Block, blocksOf } from "../../model/chat/markdown.ts";
import { NoteLink } from "./note-link.tsx";
import { noteAt, spaceOfNotes } from "../../runtime/api/note-links.ts";
import { isForwarded } from "../../model/chat/forwarded.ts";
import {
  inProse,
  type MemberMention,
  type MentionedText,
  withSlots,
} from "../../model/chat/member-mentions.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { pathOf, placeOf } from "../../model/places/place.ts";
import { parseUrl } from "../../platform/parse-url.ts";
import { useRoster } from "../common/use-roster.ts";
import "./message-words.css";
import { translateMarkers } from "../../model/chat/markers.ts";
import { LinkedText } from "./linked-text.tsx";

const mayHaveLinks = /\S[@＠]|#\S|\.\w+\/|(?:\p{Nd}\P{Nd}{0,2}){7}/u;

/** The members that messages can mention. Stable until one joins, leaves or is renamed. */
export interface Mentionable {
  readonly names: readonly string[];
  readonly mine: string | undefined;
  readonly roster?: Roster;
  /**
   * Unverified members who have the name of an earlier member but different keys. The value says
   * whether the earlier member is still in the space.
   */
  readonly namesakes: Readonly<Record<string, "here" | "gone">>;
}

export const MentionContext = createContext<Mentionable>({
  names: [],
  mine: undefined,
  namesakes: {},
});

export function useMentionable(): Mentionable {
  const roster = useRoster();
  const shown = useShown(useSpace().members, (members) => ({
    names: members.map(({ name }) => name),
    mine: members.find(({ isMe }) => isMe)?.name,
    namesakes: Object.fromEntries(
      members.flatMap(({ id, namesake, isVerified }) =>
        namesake === undefined || isVerified ? [] : [[id, namesake]],
      ),
    ),
  }));
  return useMemo(() => ({ ...shown, roster }), [shown, roster]);
}

/**
 * The mentions of the message being rendered that are bound to member ids, by placeholder name.
 * Undefined for a forwarded message, which mentions nobody.
 */
const SlotContext = createContext<
  ReadonlyMap<string, MemberMention & { readonly name: string }> | undefined
>(undefined);

export const MessageText = memo(function MessageText({
  text,
  mentions,
  mayMentionEveryone = false,
  id,
}: MentionedText & { readonly id?: string }) {
  const { names } = useContext(MentionContext);
  const { blocks, slots } = useMemo(() => {
    if (isForwarded(text)) return { blocks: blocksOf(translateMarkers(text), []) };
    const bound = inProse(text, mentions ?? []);
    const known = mayMentionEveryone ? [everyone, ...names] : names;
    return {
      blocks: blocksOf(translateMarkers(withSlots(text, bound)), known),
      slots: new Map(
        bound.map((each, at) => [
          slotName(at),
          { ...each, name: text.slice(each.from + 1, each.to) },
        ]),
      ),
    };
  }, [text, mentions, mayMentionEveryone, names]);
  return (
    <div
      id={id}
      translate="no"
      className={/\p{M}/u.test(text) ? "message-text message-marked" : "message-text"}
    >
      <SlotContext value={slots}>
        {/* The blocks only ever change all together, so indexes are safe as keys. */}
        {blocks.map((block, at) => (
          <BlockOf key={at} block={block} />
        ))}
      </SlotContext>
    </div>
  );
});

/** Without links, code and names. */
const proseOf = (content: readonly Inline[]): string =>
  content
    .map((each) =>
      "content" in each ? proseOf(each.content) : each.kind === "text" ? each.text : "",
    )
    .join("");

const directionOf = (content: readonly Inline[]): "rtl" | "auto" =>
  isMostlyRightToLeft(proseOf(content)) ? "rtl" : "auto";

function BlockOf({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case "paragraph":
      return (
        <p dir={directionOf(block.content)}>
          <Inlines content={block.content} />
        </p>
      );
    case "code":
      return (
        <pre dir="ltr" data-language={block.language || undefined}>
          <code>{block.text}</code>
        </pre>
      );
    case "quote":
      return (
        <blockquote dir={directionOf(block.content)}>
          <Inlines content={block.content} />
        </blockquote>
      );
    case "list": {
      const items = block.items.map((item, at) => (
        <li key={at} dir={directionOf(item)}>
          <Inlines content={item} />
        </li>
      ));
      return block.start === undefined ? <ul>{items}</ul> : <ol start={block.start}>{items}</ol>;
    }
  }
}

function Inlines({ content }: { readonly content: readonly Inline[] }) {
  return content.map((inline, at) => <InlineOf key={at} inline={inline} />);
}

function InlineOf({ inline }: { readonly inline: Inline }) {
  switch (inline.kind) {
    case "text":
      if (!mayHaveLinks.test(inline.text)) return inline.text;
      return <LinkedText text={inline.text} />;
    case "code":
      return <code dir="ltr">{inline.text}</code>;
    case "strong":
      return (
        <strong>
          <Inlines content={inline.content} />
        </strong>
      );
    case "emphasis": {
      const Tag = inline.tildes === undefined ? "em" : "s";
      return (
        <Tag>
          <Inlines content={inline.content} />
        </Tag>
      );
    }
    case "link":
      return <WebLink {...inline} />;
    case "note":
      return <NoteLink {...inline} />;
    case "mention":
      return <MentionOf name={inline.name} />;
  }
}

function MentionOf({ name }: { readonly name: string }) {
  const { mine, roster } = useContext(MentionContext);
  const slots = useContext(SlotContext);
  if (slots === undefined) return `@${name}`;
  const bound = slots.get(name);
  const members = bound?.members.flatMap((id) => roster?.get(id) ?? []);
  const isMe =
    members?.some((member) => member.isMe) ?? (name === everyone || isMentionOf(name, mine));
  const only = members?.length === 1 ? members[0] : undefined;
  return (
    <bdi
      className={`mention${isMe ? " mention-me" : ""}`}
      title={only?.label === only?.name ? undefined : only?.label}
    >
      @{only?.name ?? bound?.name ?? name}
    </bdi>
  );
}

function WebLink({ href, text }: { readonly href: string; readonly text: string }) {
  const note = noteAt(href, spaceOfNotes(useApp(), useSpace()));
  if (note !== undefined) return <NoteLink note={note} text={text} />;
  const url = parseUrl(href);
  const place = placeOf(url?.origin === location.origin ? url.hash.slice(1) : "");
  if (place.kind === "channel" && place.message !== undefined) {
    return (
      <a href={`#${pathOf(place)}`}>
        <bdi>{text === href ? t("Link to a message") : linkLabel(text, href)}</bdi>
      </a>
    );
  }
  return (
    <a href={href} target="_blank" rel="noopener noreferrer nofollow">
      <bdi>{linkLabel(text, href)}</bdi>
    </a>
  );
}
