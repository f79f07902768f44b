import * as Y from "yjs";
import { name, openSpace, show } from "./space.js";

openSpace().then((space) => {
  const visitors = space.connect("visitors", new Y.Doc()).doc.getMap();
  visitors.observe(() => show("visitors", [...visitors.keys()].sort().join()));
  visitors.set(name, true);
});
