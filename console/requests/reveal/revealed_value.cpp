#include "console/requests/reveal/revealed_value.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString nameOfWrap(const api::WrapInfo &wrap, const QString &secret)
{
    const QString key = wrap.keyName.isEmpty() ? RevealedValue::tr("Value") : wrap.keyName.left(80);
    // The secrets of a set tend to differ at the end of their names.
    constexpr qsizetype maxSecretLength = 60;
    const QString place =
        secret.size() > maxSecretLength ? QString(u'…' + secret.right(maxSecretLength)) : secret;
    return secret.isEmpty() ? key : RevealedValue::tr("%1 in %2").arg(key, place);
}

OnceItem itemOfWrap(const api::WrapInfo &wrap, const QString &secret)
{
    const QString name = oneLine(nameOfWrap(wrap, secret));
    return {.name = name, .title = Sentence().add(name, Emphasis::Mono)};
}

} // namespace

RevealedValue::RevealedValue(Session &session, const api::WrapInfo &wrap, QWidget *parent,
                             const QString &secret)
    : SecretReveal(itemOfWrap(wrap, secret), parent), m_session(session), m_wrap(wrap)
{
    setObjectName(u"secret-"_s + nameOfWrap(wrap, secret));
    setFocusProxy(findChild<QPushButton *>(u"copy"_s));
    findChild<QPushButton *>(u"toggle"_s)->setObjectName(u"reveal-"_s + nameOfWrap(wrap, secret));
    // Check the clock periodically, because one long timer wouldn't count the time that the
    // computer spends asleep.
    m_clock.callOnTimeout(this, [this] {
        if (m_end > currentTime())
            return;
        m_clock.stop();
        wipe();
    });
    showAbsence();
    renewEachMinute(this, [this] { showAbsence(); });
}

void RevealedValue::update(const api::WrapInfo &wrap)
{
    // The list may predate the reveal, and a revealed value never becomes available again, so
    // ignore the update.
    if (m_wrap.consumed)
        return;
    m_wrap = wrap;
    m_end = wrap.expiresAt;
    showAbsence();
}

void RevealedValue::setLoading(bool isLoading)
{
    m_isLoading = isLoading;
    showAbsence();
}

void RevealedValue::open(core::SecretBytes value)
{
    // The reply may arrive after the console was locked. Then it must not reach the clipboard.
    const bool isLocked = m_session.state() == Session::State::Locked;
    if (!isLocked)
        setValue(std::move(value));
    m_wrap.consumed = true;
    showAbsence();
    // Wipe the value after an hour at most, so that it doesn't stay on an unattended screen.
    constexpr std::int64_t maxShown = 3'600;
    m_end = std::min(m_wrap.expiresAt, currentTime().plusSeconds(maxShown));
    m_clock.start(std::chrono::seconds(1));
    if (isLocked)
        Q_EMIT forgotten();
}

bool RevealedValue::isAvailable() const
{
    return !m_wrap.consumed && m_wrap.expiresAt > currentTime();
}

void RevealedValue::showAbsence()
{
    setAbsence(isLoading()       ? tr("loading…")
               : isAvailable()   ? tr("not revealed yet")
               : m_wrap.consumed ? tr("already revealed")
                                 : tr("expired"),
               isAvailable());
}

} // namespace sb::console

#include "moc_revealed_value.cpp"
