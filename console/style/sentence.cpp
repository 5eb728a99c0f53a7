#include "console/style/sentence.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

Sentence &Sentence::add(const QString &part, Emphasis emphasis)
{
    if (emphasis != Emphasis::None && !part.isEmpty())
        marks.push_back({.from = text.size(), .size = part.size(), .emphasis = emphasis});
    text += part;
    return *this;
}

Sentence &Sentence::append(const Sentence &other)
{
    for (const Mark &mark : other.marks)
        marks.emplace_back(mark).from += text.size();
    return add(other.text);
}

Sentence &Sentence::addLink(const QString &part, const Callback &open, Emphasis emphasis)
{
    if (!open || part.isEmpty())
        return add(part, emphasis);
    marks.push_back({.from = text.size(), .size = part.size(), .emphasis = emphasis, .open = open});
    return add(part);
}

Sentence &Sentence::addItem(const QString &part, Emphasis emphasis)
{
    if (part.isEmpty())
        return *this;
    return add(text.isEmpty() ? QString() : u" · "_s).add(part, emphasis);
}

Sentence withBoldStart(const QString &text)
{
    const qsizetype end = text.indexOf(". "_L1) + 1;
    return Sentence().add(text.first(end), Emphasis::Bold).add(text.sliced(end));
}

Sentence inOneLine(Sentence sentence)
{
    const qsizetype before = sentence.text.size();
    sentence.text = oneLine(sentence.text);
    // `oneLine` may have added one character at each end, so shift the marks.
    for (Sentence::Mark &mark : sentence.marks)
        mark.from += (sentence.text.size() - before) / 2;
    return sentence;
}

} // namespace sb::console
