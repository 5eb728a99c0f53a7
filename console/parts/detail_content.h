// The content of an object's detail pane, as plain data. DetailView renders it.
#pragma once

#include "console/parts/card_line.h"
#include "console/parts/timeline.h"
#include "console/widgets/fact_list.h"

namespace sb::console {

struct Note
{
    /// Use Bad for a warning, and Info for information.
    Tone tone = Tone::Info;
    /// If empty, the note is hidden.
    Sentence text = {};
    Action action = {};
};

/// One of several small cards side by side.
struct PeopleBox
{
    /// The word shown before the box, such as `and` or `or`.
    QString joint = {};
    Sentence title = {};
    QStringList people = {};
    /// Grey, below the people.
    QString text = {};

    bool operator==(const PeopleBox &) const = default;
};

/// The members are shown in the order of their declaration. A section with nothing but a heading is
/// omitted.
struct Section
{
    /// Its object name.
    QString name = {};
    QString title = {};
    /// Grey, after the title.
    QString aside = {};
    /// At the right of the title.
    Action action = {};
    /// The items of a Card, which only shows the first 8 until it's expanded.
    std::vector<CardLine> lines = {};
    /// The card's final lines, which are always visible. Each needs `text` or `cells`.
    std::vector<CardLine> rest = {};
    std::vector<PeopleBox> boxes = {};
    std::vector<TimelineEntry> steps = {};
    /// A custom widget. The page creates it once, as a hidden child of itself. It's visible while a
    /// section refers to it.
    QWidget *widget = nullptr;
    /// Grey text. Also use it to explain an empty section, e.g. `You may not see who has this
    /// role.`
    Sentence text = {};
    /// The “Export…” callback, for a section that lists objects. If set, a long list also gets a
    /// search field.
    Callback exportAll = {};
};

struct DetailContent
{
    /// Small and grey, above the title.
    QString caption = {};
    /// All bold, unless it has its own bold ranges.
    Sentence title = {};
    std::vector<Chip> chips = {};
    /// Grey, after the chips.
    Sentence line = {};
    std::vector<Note> notes = {};
    std::vector<Section> sections = {};
    /// Shown when the user clicks “Details”: IDs, codes and exact times. A RecordPage adds the ID
    /// and the JSON.
    std::vector<Fact> details = {};
};

} // namespace sb::console
