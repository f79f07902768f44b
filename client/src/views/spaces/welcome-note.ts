/** The content of a new space's welcome note, as editor nodes. */
import * as Y from "yjs";
import { t } from "../../language/t.ts";
import { isTutorialItem } from "../../model/tasks/tutorial.ts";

/** A node's name, its attributes, and its text or children. */
type Node = readonly [name: string, attributes: Attributes, inside: string | readonly Node[]];
type Attributes = Readonly<Record<string, string | number | boolean>>;

const paragraph = (text: string): Node => ["paragraph", {}, text];
const heading = (text: string): Node => ["heading", { level: 2 }, text];
const tasks = (...items: string[]): Node => [
  "taskList",
  {},
  items.map((text): Node => ["taskItem", { checked: false }, [paragraph(text)]]),
];
const bullets = (...items: string[]): Node => [
  "bulletList",
  {},
  items.map((text): Node => ["listItem", {}, [paragraph(text)]]),
];

const firstSteps = [
  t("Invite someone with the button in the sidebar"),
  t("Say hello in the general channel"),
  t("Go offline and keep writing: nothing gets lost"),
];

const welcome: readonly Node[] = [
  paragraph(
    t(
      "This space holds notes and channels for you and the people you invite. Nobody else can read them, not even the server that carries them.",
    ),
  ),
  paragraph(
    t(
      "Everything you write is saved on this device first, and syncs with the others as soon as you are connected. The status at the bottom of the sidebar shows whether you are up to date.",
    ),
  ),
  heading(t("Get started")),
  // Task lists skip only the English steps, so translated ones would become everybody's tasks.
  firstSteps.every(isTutorialItem) ? tasks(...firstSteps) : bullets(...firstSteps),
  heading(t("While you write")),
  bullets(
    t("Start a line with # for a heading, - for a list, [ ] for a task, > for a quote"),
    t("**Bold**, *italic* and `code` are formatted as you type"),
    t("Press ? outside a text field for all shortcuts"),
  ),
];

/**
 * Writes the note in one transaction, so that it is a single change. Does nothing if the note
 * already has content.
 */
export function writeWelcome(doc: Y.Doc, fragmentName: string): void {
  const fragment = doc.getXmlFragment(fragmentName);
  if (fragment.length > 0) return;
  doc.transact(() => fragment.push(welcome.map(elementOf)));
}

function elementOf([name, attributes, inside]: Node): Y.XmlElement {
  const element = new Y.XmlElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    // Yjs stores any JSON value, but its types allow only strings.
    element.setAttribute(key, value as string);
  }
  // Avoid `push`, which reads the length of an element that is not in a document yet.
  element.insert(0, typeof inside === "string" ? [new Y.XmlText(inside)] : inside.map(elementOf));
  return element;
}
