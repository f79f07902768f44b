/**
 * The emoji picker, built on frimousse and loaded on first use. Its Emojibase data is served by the
 * relay that serves the app (vite.config.ts adds it to the build).
 */
import {
  defaultEmojiDataResolver,
  type EmojiDataResolver,
  EmojiPicker,
  type SkinTone,
} from "frimousse";
import { translateEmoji } from "../../language/emoji.ts";
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { useObservable } from "../../ui/observable.ts";
import "./emoji-picker.css";

/** The key of the skin tone setting, which is synced across the user's devices. */
const toneSetting = "emoji-tone";
const tones: readonly (readonly [SkinTone, hand: string, words: string])[] = [
  ["none", "✋", t("No skin tone")],
  ["light", "✋🏻", t("Light", { context: "skin tone" })],
  ["medium-light", "✋🏼", t("Medium light")],
  ["medium", "✋🏽", t("Medium", { context: "skin tone" })],
  ["medium-dark", "✋🏾", t("Medium dark")],
  ["dark", "✋🏿", t("Dark", { context: "skin tone" })],
];

/** By Emojibase's group number. */
const groupNames: Readonly<Record<number, string>> = {
  0: t("Smileys & emotion"),
  1: t("People & body"),
  3: t("Animals & nature"),
  4: t("Food & drink"),
  5: t("Travel & places"),
  6: t("Activities"),
  7: t("Objects"),
  8: t("Symbols"),
  9: t("Flags"),
};

const resolveEmojiData: EmojiDataResolver = async (_, options) => {
  const english = await defaultEmojiDataResolver("en", options);
  const categories = english.categories.map(({ index, label }) => ({
    index,
    label: groupNames[index] ?? label,
  }));
  return { ...english, categories, emojis: await translateEmoji(english.emojis) };
};

export function Picker({ onPick }: { readonly onPick: (emoji: string) => void }) {
  const app = useApp();
  const storedTone = useObservable(app.setting(toneSetting));
  const [tone] = tones.find(([each]) => each === storedTone) ?? ["none"];
  return (
    <EmojiPicker.Root
      className="emoji-picker"
      columns={8}
      skinTone={tone}
      emojibaseUrl="/emoji"
      resolveEmojiData={resolveEmojiData}
      onEmojiSelect={({ emoji }) => onPick(emoji)}
    >
      {/* Autofocus is appropriate, because the user opened the picker to choose an emoji. */}
      <EmojiPicker.Search
        className="emoji-search"
        aria-label={t("Find an emoji")}
        placeholder={t("Find an emoji")}
        // oxlint-disable-next-line jsx-a11y/no-autofocus
        autoFocus
      />
      <EmojiPicker.Viewport className="emoji-viewport">
        <EmojiPicker.Loading className="emoji-note">{t("Loading …")}</EmojiPicker.Loading>
        <EmojiPicker.Empty className="emoji-note">{t("No emoji found.")}</EmojiPicker.Empty>
        <EmojiPicker.List
          components={{
            CategoryHeader: ({ category, ...props }) => (
              <div {...props} className="emoji-group">
                {category.label}
              </div>
            ),
            Row: ({ children, "aria-rowindex": row, ...props }) => (
              // The arrow keys of frimousse assume left to right.
              <div {...props} dir="ltr" aria-rowindex={fromOne(row)} className="emoji-row">
                {children}
              </div>
            ),
            Emoji: ({ emoji, "aria-colindex": column, ...props }) => {
              const cell = { ...props, "aria-colindex": fromOne(column) };
              return (
                <button {...cell} type="button" className="emoji">
                  {emoji.emoji}
                </button>
              );
            },
          }}
        />
      </EmojiPicker.Viewport>
      <fieldset className="emoji-tones" aria-label={t("Skin tone")}>
        {tones.map(([each, hand, label]) => (
          <button
            key={each}
            type="button"
            className="emoji"
            aria-label={label}
            aria-pressed={each === tone}
            onClick={() =>
              attempt(app.setSetting(toneSetting, each), t("The skin tone could not be saved."))
            }
          >
            {hand}
          </button>
        ))}
      </fieldset>
    </EmojiPicker.Root>
  );
}

/** ARIA counts rows and columns from 1, frimousse 0.4 from 0. */
const fromOne = (index = 0): number => index + 1;
