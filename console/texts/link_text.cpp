#include "console/texts/link_text.h"

#include "console/style/text_style.h"

#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Strips trailing sentence punctuation from a URL.
QStringView withoutPunctuation(QStringView address)
{
    qsizetype unopened = address.count(u')') - address.count(u'(');
    while (QStringView(u".,;:!?'’]").contains(address.back()) ||
           (address.back() == u')' && unopened-- > 0))
        address.chop(1);
    return address;
}

} // namespace

std::vector<TextLink> linksIn(const QString &text)
{
    static const QRegularExpression candidates(uR"((?<![\w:/])https?://[^\s<>"“”]+)"_s,
                                               QRegularExpression::CaseInsensitiveOption |
                                                   QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression plain(
        uR"(^[A-Za-z]+://[A-Za-z0-9.-]+(:[0-9]+)?([/?#][^\\\x{FFFD}]*)?$)"_s);
    std::vector<TextLink> links;
    const QString shown = unhidden(text);
    for (const QRegularExpressionMatch &match : candidates.globalMatch(shown)) {
        const QString address = withoutPunctuation(match.capturedView()).toString();
        const QUrl url(address);
        if (plain.match(address).hasMatch() && url.isValid())
            links.push_back({.from = match.capturedStart(), .size = address.size(), .url = url});
    }
    return links;
}

} // namespace sb::console
