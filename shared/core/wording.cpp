#include "shared/core/wording.h"

#include <algorithm>

namespace sb::core {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxQuoteLength = 100;
/// Limits the number of sentences in a message. The response's `errors` member lists more errors.
constexpr std::size_t maxSentences = 5;

/// Returns the member as JavaScript and jq write it: `targets[0].kv_mount`. The name of a query
/// parameter or header stays as it is.
QString memberName(const QString &pointer)
{
    if (!pointer.startsWith(u'/'))
        return pointer;
    QString name;
    for (QString part : pointer.sliced(1).split(u'/')) {
        const bool isIndex = !part.isEmpty() && std::all_of(part.begin(), part.end(), [](QChar c) {
            return c >= u'0' && c <= u'9';
        });
        part.replace(u"~1"_s, u"/"_s).replace(u"~0"_s, u"~"_s);
        if (isIndex)
            name += u'[' + part + u']';
        else
            name += name.isEmpty() ? part : u'.' + part;
    }
    return name;
}

QString sentenceOf(const ErrorDetail &detail)
{
    QString text = detail.detail;
    if (!text.isEmpty() && text.front().isLower()) {
        const QString name = memberName(detail.pointer);
        text.prepend((name.isEmpty() ? u"The body"_s : name) + u' ');
    }
    return text.endsWith(u'.') || text.endsWith(u'?') ? text : text + u'.';
}

} // namespace

QString quoted(QStringView text)
{
    QString shown;
    for (const char32_t character : text.first(std::min(text.size(), maxQuoteLength)).toUcs4())
        shown += QChar::isPrint(character) ? QString::fromUcs4(&character, 1) : u"\uFFFD"_s;
    return u'“' + shown + (text.size() > maxQuoteLength ? u"…”"_s : u"”"_s);
}

QString alternatives(const QStringList &words)
{
    if (words.size() < 2)
        return words.join(QString());
    return words.first(words.size() - 1).join(u", "_s) + u" or "_s + words.last();
}

QString enumeration(const QStringList &words)
{
    if (words.size() < 2)
        return words.join(QString());
    return words.first(words.size() - 1).join(u", "_s) + u" and "_s + words.last();
}

QString unknownWord(QStringView what, QStringView word, const QStringList &valid)
{
    const QString text = u"Unknown %1 %2."_s.arg(what, quoted(word));
    return valid.isEmpty() ? text : text + u" Use %1."_s.arg(alternatives(valid));
}

QString sentencesOf(const std::vector<ErrorDetail> &details)
{
    QStringList sentences;
    for (std::size_t at = 0; at < std::min(details.size(), maxValidationErrors); ++at) {
        const QString sentence = sentenceOf(details[at]);
        if (!sentences.contains(sentence))
            sentences.append(sentence);
    }
    const auto left = sentences.size() - qsizetype(maxSentences);
    const QString count =
        (details.size() < maxValidationErrors ? u"%1"_s : u"At least %1"_s).arg(left);
    if (left > 1)
        sentences = sentences.first(qsizetype(maxSentences))
                    << u"%1 more fields are invalid."_s.arg(count);
    return sentences.join(u' ');
}

QString textOf(const Error &error)
{
    if (error.details.empty())
        return error.message;
    const auto isInMessage = [&](const ErrorDetail &detail) {
        return !detail.detail.isEmpty() && error.message.contains(detail.detail);
    };
    const auto isAll = [&](const ErrorDetail &detail) { return error.message == detail.detail; };
    if (error.message.isEmpty() || std::any_of(error.details.begin(), error.details.end(), isAll))
        return sentencesOf(error.details);
    if (std::any_of(error.details.begin(), error.details.end(), isInMessage))
        return error.message;
    return error.message + (error.message.endsWith(u'.') ? u" "_s : u". "_s) +
           sentencesOf(error.details);
}

} // namespace sb::core
