// What the detail of an object shows, as data. DetailView shows it.
#pragma once

#include "console/parts/card_line.h"
#include "console/parts/timeline.h"
#include "console/widgets/fact_list.h"

namespace sb::console {

struct Note
{
    /// Bad warns, and Info informs.
    Tone tone = Tone::Info;
    /// Without a text, there is no note.
    Sentence text = {};
    Action action = {};
};

/// One of several small cards side by side.
struct PeopleBox
{
    /// Stands before the box: `and`, `or`.
    QString joint = {};
    Sentence title = {};
    QStringList people = {};
    /// Grey, below the people.
    QString text = {};

    bool operator==(const PeopleBox &) const = default;
};

/// Shows its members in this order. A section that has only a heading is left out.
struct Section
{
    /// Its object name.
    QString name = {};
    QString title = {};
    /// Grey, after the title.
    QString aside = {};
    /// At the right of the title.
    Action action = {};
    /// The items of a Card, which folds after 8.
    std::vector<CardLine> lines = {};
    /// Last lines of that card, which never fold. Each needs a `text` or `cells`.
    std::vector<CardLine> rest = {};
    std::vector<PeopleBox> boxes = {};
    std::vector<TimelineEntry> steps = {};
    /// A widget of the page, which makes it once, with itself as the parent, and hides it. It is
    /// visible while a section has it.
    QWidget *widget = nullptr;
    /// Grey. It also says why there is nothing: `You may not see who has this role.`
    Sentence text = {};
    /// For a list of objects: what “Export…” does. A long one also gets a search field.
    Callback exportAll = {};
};

struct DetailContent
{
    /// Small and grey, above the title.
    QString caption = {};
    /// Bold as a whole, unless it has bold ranges.
    Sentence title = {};
    std::vector<Chip> chips = {};
    /// Grey, after the chips.
    Sentence line = {};
    std::vector<Note> notes = {};
    std::vector<Section> sections = {};
    /// Behind “Details”: IDs, codes and exact times. A RecordPage adds the ID and the JSON.
    std::vector<Fact> details = {};
};

} // namespace sb::console
