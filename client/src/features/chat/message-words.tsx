/** What a message says: tokens of its Markdown as elements. Nothing of it is ever read as HTML. */
import { createContext, memo, useContext, useMemo } from "react";
import { useApp, useSpace } from "../common/app-context.ts";
import { useShown } from "../../ui/observable.ts";
import { calls, type Inline } from "../../model/chat/inlines.ts";
import { linkWords } from "../../model/text/linkify.ts";
import { type Block, blocksOf } from "../../model/chat/markdown.ts";
import { NoteLink } from "./note-link.tsx";
import { noteAt, spaceOfNotes } from "../../runtime/api/note-links.ts";
import "./message-words.css";

/** Whom messages may mention. The same object while nobody comes, goes or is renamed. */
export interface Mentionable {
  readonly names: readonly string[];
  readonly mine: string | undefined;
  /** Who is called like somebody before them, and has other keys, which this person has not compared. */
  readonly namesakes: Readonly<Record<string, "here" | "gone">>;
}

export const MentionContext = createContext<Mentionable>({
  names: [],
  mine: undefined,
  namesakes: {},
});

export function useMentionable(): Mentionable {
  return useShown(useSpace().members, (members) => ({
    names: members.map(({ name }) => name),
    mine: members.find(({ isMe }) => isMe)?.name,
    namesakes: Object.fromEntries(
      members.flatMap(({ id, namesake, isVerified }) =>
        namesake === undefined || isVerified ? [] : [[id, namesake]],
      ),
    ),
  }));
}

export const MessageWords = memo(function MessageWords({ text }: { readonly text: string }) {
  const { names } = useContext(MentionContext);
  const blocks = useMemo(() => blocksOf(text, names), [text, names]);
  return (
    <div className={/\p{M}/u.test(text) ? "message-text message-marked" : "message-text"}>
      {/* A text's parts change only all at once, so their places are their keys. */}
      {blocks.map((block, at) => (
        <BlockOf key={at} block={block} />
      ))}
    </div>
  );
});

function BlockOf({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case "paragraph":
      return (
        <p dir="auto">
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
        <blockquote dir="auto">
          <Inlines content={block.content} />
        </blockquote>
      );
    case "list": {
      const items = block.items.map((item, at) => (
        <li key={at} dir="auto">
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
  const { mine } = useContext(MentionContext);
  switch (inline.kind) {
    case "text":
      return inline.text;
    case "code":
      return <code dir="ltr">{inline.text}</code>;
    case "strong":
      return (
        <strong>
          <Inlines content={inline.content} />
        </strong>
      );
    case "emphasis":
      return (
        <em>
          <Inlines content={inline.content} />
        </em>
      );
    case "link":
      return <WebLink {...inline} />;
    case "note":
      return <NoteLink {...inline} />;
    case "mention": {
      const isMe = calls(inline.name, mine);
      return (
        <bdi className={`mention${isMe ? " mention-me" : ""}`}>
          {"@"}
          {inline.name}
        </bdi>
      );
    }
  }
}

function WebLink({ href, text }: { readonly href: string; readonly text: string }) {
  const note = noteAt(href, spaceOfNotes(useApp(), useSpace()));
  if (note !== undefined) return <NoteLink note={note} text={text} />;
  return (
    <a href={href} target="_blank" rel="noopener noreferrer nofollow">
      <bdi>{linkWords(text, href)}</bdi>
    </a>
  );
}
