import { bookshop, edits } from "../components/connected/bookshop";

const edit = edits.find((each) => each === process.env.EDIT);

export const { mesh, database, cache, events, web, gateway, edge } = bookshop("postgres", edit, { protect: true });
