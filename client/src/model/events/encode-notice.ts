/** Writes the fact that model/chat/event-notice.ts reads. */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { bytesOfId } from "@skein/shared/id/id.ts";
import { eventNews, type EventNotice, noticeBytesMax } from "../chat/event-notice.ts";

function clipped(text: string, bytesMax: number): string {
  const fitting = (bytes: number): string =>
    text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(bytes)).read);
  return (fitting(bytesMax) === text ? text : `${fitting(bytesMax - 3)}…`).toWellFormed();
}

export const encodeNotice = ({ news, note, title, dates, place, card }: EventNotice): Uint8Array =>
  new Writer()
    .u8(eventNews.indexOf(news))
    .raw(bytesOfId(note))
    .text(clipped(title, noticeBytesMax.title))
    .list(dates, (to, { start, end = "", former = "", isOngoing }) =>
      to.text(start).text(end).text(former).u8(Number(isOngoing)),
    )
    .list(place === undefined ? [] : [place], (to, text) =>
      to.text(clipped(text, noticeBytesMax.place)),
    )
    .list(card ? [card] : [], (to, { channel, message }) =>
      to.raw(bytesOfId(channel)).text(message),
    )
    .finish();
