#include "server/identity/login/client_program.h"

#include <algorithm>
#include <array>

namespace sb::domain {

namespace {

constexpr qsizetype maxPartLength = 100;

/// Returns whether `text` looks like a hostname rather than a browser's comment, such as `(X11;
/// Linux x86_64)`.
bool isHostName(QStringView text)
{
    return !text.isEmpty() && text.size() <= maxPartLength &&
           std::all_of(text.begin(), text.end(), [](QChar c) {
               return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') ||
                      (c >= u'0' && c <= u'9') || c == u'-' || c == u'.' || c == u'_';
           });
}

/// Returns the browser's name, or an empty string if it isn't a known browser. Every browser calls
/// itself Mozilla and also names the browsers that it imitates, so the order of the checks matters.
QString browserIn(QStringView userAgent)
{
    static constexpr std::array<std::pair<QStringView, QStringView>, 6> marks{
        {{u" Edg", u"Edge"},
         {u"Firefox/", u"Firefox"},
         {u"FxiOS/", u"Firefox"},
         {u"Chrome/", u"Chrome"},
         {u"CriOS/", u"Chrome"},
         {u"Safari/", u"Safari"}}};
    for (const auto &[mark, name] : marks) {
        if (userAgent.startsWith(u"Mozilla/") && userAgent.contains(mark))
            return name.toString();
    }
    return {};
}

} // namespace

ClientProgram clientProgramFrom(QStringView userAgent)
{
    const QStringView text = userAgent.trimmed();
    if (const QString browser = browserIn(text); !browser.isEmpty())
        return {.name = browser};
    const auto *const nameEnd =
        std::find_if(text.begin(), text.end(), [](QChar c) { return c == u'/' || c == u' '; });
    ClientProgram program{
        .name = text.first(std::min<qsizetype>(nameEnd - text.begin(), maxPartLength)).toString()};
    const qsizetype open = text.indexOf(u'(');
    if (open < 0 || !text.endsWith(u')'))
        return program;
    const QStringView host = text.sliced(open + 1).chopped(1);
    if (isHostName(host))
        program.host = host.toString();
    return program;
}

} // namespace sb::domain
