#include "server/notifications/mail_client.h"

#include "shared/outbound/curl_handle.h"

#include <algorithm>
#include <array>

#include <QByteArrayList>
#include <QByteArrayView>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

namespace sb::notify {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using outbound::CurlHandle;
using outbound::CurlList;

namespace {

using Clock = std::chrono::steady_clock;

constexpr qsizetype lineLength = 76;
constexpr qsizetype maxReasonLength = 300;

/// The state of one email, shared with the libcurl callbacks.
struct Upload
{
    /// The message. Empty if the session sends no email.
    QByteArray bytes = {};
    qsizetype sent = 0;
    /// The server's decisive reply: a rejection at any step, or its reply to the complete email.
    QByteArray verdict = {};
    Clock::time_point judgedAt = {};
    /// How long to wait for the server to close the session after `verdict` has arrived.
    std::chrono::milliseconds quitTimeout{0};
    std::stop_token stop = {};
};

std::size_t readUploadBytes(char *target, std::size_t, std::size_t room, void *context)
{
    auto &upload = *static_cast<Upload *>(context);
    const qsizetype size =
        std::min<qsizetype>(static_cast<qsizetype>(room), upload.bytes.size() - upload.sent);
    std::copy_n(upload.bytes.constData() + upload.sent, size, target);
    upload.sent += size;
    return static_cast<std::size_t>(size);
}

/// libcurl calls this for each reply line of the server.
std::size_t onReplyLine(char *line, std::size_t, std::size_t size, void *context)
{
    auto &upload = *static_cast<Upload *>(context);
    const QByteArray reply = QByteArray(line, static_cast<qsizetype>(size)).trimmed();
    const bool isGoodbye = reply.startsWith("221");
    if (!isGoodbye) {
        const bool isRefusal = reply.startsWith('4') || reply.startsWith('5');
        // libcurl may continue after a rejected EHLO or STARTTLS, so a later reply replaces a
        // rejection.
        const bool isComplete = upload.sent > 0 && upload.sent == upload.bytes.size();
        upload.verdict = isRefusal || isComplete ? reply : QByteArray();
        upload.judgedAt = Clock::now();
    }
    return size;
}

int mustStopUpload(void *context, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    const auto &upload = *static_cast<Upload *>(context);
    const bool isOver =
        !upload.verdict.isEmpty() && Clock::now() - upload.judgedAt >= upload.quitTimeout;
    return isOver || upload.stop.stop_requested() ? 1 : 0;
}

/// Accepts printable ASCII with one `@`. Rejects characters that could end the SMTP command or the
/// header field.
bool isAddress(const QString &text)
{
    return text.count(u'@') == 1 && !text.startsWith(u'@') && !text.endsWith(u'@') &&
           std::all_of(text.begin(), text.end(), [](QChar c) {
               return c > u' ' && c < QChar(0x7f) && c != u'<' && c != u'>' && c != u',' &&
                      c != u';' && c != u'"' && c != u'\\';
           });
}

const QByteArray fold = "\r\n ";

/// Folds the text at spaces into lines of at most 76 characters, unless a single word is longer.
QByteArray foldedText(const QByteArray &text, qsizetype begun)
{
    QByteArray folded;
    qsizetype length = begun;
    for (const QByteArray &word : text.split(' ')) {
        if (!folded.isEmpty()) {
            const bool fits = length + 1 + word.size() <= lineLength;
            folded += fits ? " "_ba : fold;
            length = fits ? length + 1 : 1;
        }
        folded += word;
        length += word.size();
    }
    return folded;
}

/// Encodes the text as RFC 2047 requires: encoded words of at most 75 characters, lines of at most
/// 76, and no character split between two words.
QByteArray encodedWords(const QByteArray &utf8, qsizetype begun)
{
    constexpr qsizetype frame = 12;
    QByteArray encoded;
    for (qsizetype at = 0; at < utf8.size();) {
        const qsizetype room = lineLength - frame - (at == 0 ? begun : 1);
        qsizetype end = std::min(utf8.size(), at + room / 4 * 3);
        while (end < utf8.size() && (static_cast<unsigned char>(utf8[end]) & 0xc0) == 0x80)
            --end;
        encoded += (at == 0 ? QByteArray() : fold) + "=?UTF-8?B?" +
                   utf8.sliced(at, end - at).toBase64() + "?=";
        at = end;
    }
    return encoded;
}

/// Returns a complete header field. `name` ends with a colon and a space.
QByteArray headerField(const QByteArray &name, const QString &text)
{
    /// Longer text is encoded, because a single unencoded word can't be folded and RFC 5322 limits
    /// a line to 998 characters.
    constexpr qsizetype maxPlainLength = 900;
    const QString clean = text.simplified();
    const bool isPlain = clean.size() <= maxPlainLength && !clean.contains("=?"_L1) &&
                         std::all_of(clean.begin(), clean.end(),
                                     [](QChar c) { return c >= u' ' && c < QChar(0x7f); });
    return name + (isPlain ? foldedText(clean.toLatin1(), name.size())
                           : encodedWords(clean.toUtf8(), name.size()));
}

/// Returns whether the enhanced status code (RFC 3463) means that the mailbox does not exist. A
/// failed RCPT TO alone doesn't prove that, because servers also reject clients, logins and senders
/// at that step.
bool isAboutRecipient(const QByteArray &refusal)
{
    static const QByteArrayList codes{"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"};
    // Exchange Online uses 5.4.1 for both an unknown mailbox and a refused relay, so the wording
    // has to match too.
    return refusal.startsWith("550 5.4.1 Recipient address rejected") ||
           (refusal.startsWith('5') && codes.contains(refusal.mid(4).split(' ').first()));
}

core::Failure errorTextOf(CURLcode code, const char *detail, const QByteArray &verdict)
{
    QString reason = QString::fromUtf8(*detail ? detail : curl_easy_strerror(code));
    // The reply to a login may quote the credentials, so report only its codes: `535 5.7.139`.
    static const QRegularExpression codes(uR"(^\d{3}([ -][45]\.\d{1,3}\.\d{1,3}(?!\S))?)"_s);
    const QString reply = QString::fromUtf8(verdict).left(maxReasonLength);
    const QString safeReply = code == CURLE_LOGIN_DENIED ? codes.match(reply).captured() : reply;
    if (!safeReply.isEmpty())
        reason += u" ("_s + safeReply + u')';
    if (code == CURLE_USE_SSL_FAILED)
        reason =
            u"%1. Use a TLS port in SB_SMTP_URL, or allow unencrypted email with "
            u"SB_SMTP_REQUIRE_TLS=false."_s.arg(reason.endsWith(u'.') ? reason.chopped(1) : reason);
    std::replace_if(
        reason.begin(), reason.end(),
        [](QChar character) { return character.category() == QChar::Other_Control; }, u' ');
    // Only a nonexistent mailbox is a permanent error. The operator can fix all others, so the
    // email is retried.
    const bool isForGood = QByteArrayView(detail).startsWith("RCPT") && isAboutRecipient(verdict);
    return failure(isForGood ? ErrorCode::InvalidValue : ErrorCode::Unavailable, reason);
}

void setTimeouts(CURL *curl, std::chrono::milliseconds connectTimeout,
                 std::chrono::milliseconds timeout)
{
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(connectTimeout.count()));
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, static_cast<long>(timeout.count()));
    // Override libcurl's default of two minutes per reply.
    const auto maxReply = std::chrono::ceil<std::chrono::seconds>(timeout);
    curl_easy_setopt(curl, CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(maxReply.count()));
    // Don't keep the connection for reuse. It would then be closed during cleanup, where no timeout
    // limits the wait for the server's reply to QUIT.
    curl_easy_setopt(curl, CURLOPT_FORBID_REUSE, 1L);
}

/// The MIME boundary. Base64 has no hyphens or underscores, so it can't occur inside a part.
const QByteArray boundary = "next_part";

QByteArray partOf(const QByteArray &type, const QString &content)
{
    QByteArray text = content.toUtf8().replace("\r\n", "\n").replace("\n", "\r\n").toBase64();
    for (qsizetype at = lineLength; at < text.size(); at += lineLength + 2)
        text.insert(at, "\r\n");
    return "--" + boundary + "\r\nContent-Type: " + type +
           "; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n" + text + "\r\n";
}

} // namespace

QByteArray mailBytes(const Mail &mail, const QString &from, const QByteArray &date)
{
    // Mail clients show the last part that they can display (RFC 2046 5.1.4), so HTML comes last.
    return "Date: " + date + "\r\nFrom: Secret Broker <" + from.toLatin1() + ">\r\nTo: <" +
           mail.to.toLatin1() + ">\r\n" + headerField("Subject: ", mail.subject) +
           "\r\nMessage-ID: <" + mail.messageId.toLatin1() +
           ">\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: "
           "multipart/alternative; boundary=" +
           boundary + "\r\n\r\n" + partOf("text/plain", mail.text) +
           partOf("text/html", mail.html) + "--" + boundary + "--\r\n";
}

MailClient::MailClient(MailSettings settings) : m_settings(std::move(settings))
{}

Result<void> MailClient::send(const Mail &mail, const std::stop_token &stop) const
{
    if (!isAddress(mail.to))
        return failure(ErrorCode::InvalidValue, u"not a valid email address"_s);
    return runSession(&mail, stop);
}

Result<void> MailClient::check() const
{
    return runSession(nullptr, {});
}

Result<void> MailClient::runSession(const Mail *mail, const std::stop_token &stop) const
{
    // libcurl only tries the login method that it ranks highest. Left to itself, it would pick
    // Kerberos, which uses no password, or NTLM, which many domains refuse. So we restrict the
    // methods, and try the plaintext ones first if TLS is required.
    auto sent =
        m_settings.requireTls ? runSessionWith("AUTH=PLAIN;AUTH=LOGIN", mail, stop) : std::nullopt;
    if (!sent)
        sent = runSessionWith("AUTH=PLAIN;AUTH=LOGIN;AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM", mail,
                              stop);
    return sent.value_or(failure(ErrorCode::Unavailable,
                                 u"the mail server does not support password authentication"_s));
}

std::optional<Result<void>> MailClient::runSessionWith(const char *methods, const Mail *mail,
                                                       const std::stop_token &stop) const
{
    const QByteArray date =
        QLocale::c()
            .toString(QDateTime::currentDateTimeUtc(), u"ddd, dd MMM yyyy hh:mm:ss '+0000'"_s)
            .toLatin1();
    Upload upload{.bytes = mail ? mailBytes(*mail, m_settings.from, date) : QByteArray(),
                  .quitTimeout = m_settings.connectTimeout,
                  .stop = stop};
    const CurlHandle handle = outbound::makeCurlHandle(m_settings.caPem);
    CURL *curl = handle.get();
    std::array<char, CURL_ERROR_SIZE> detail{};
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, detail.data());
    const QByteArray url = m_settings.url.toEncoded();
    curl_easy_setopt(curl, CURLOPT_URL, url.constData());
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    curl_easy_setopt(curl, CURLOPT_USE_SSL,
                     static_cast<long>(m_settings.requireTls ? CURLUSESSL_ALL : CURLUSESSL_TRY));
    setTimeouts(curl, m_settings.connectTimeout,
                mail ? m_settings.timeout : m_settings.connectTimeout);
    const QByteArray username = m_settings.username.toUtf8();
    // libcurl keeps its own copy of the password until the handle is destroyed.
    core::SecretBytes password(m_settings.password.size() + 1);
    std::copy(m_settings.password.span().begin(), m_settings.password.span().end(),
              password.span().begin());
    if (!username.isEmpty()) {
        curl_easy_setopt(curl, CURLOPT_USERNAME, username.constData());
        curl_easy_setopt(curl, CURLOPT_PASSWORD, password.view().data());
        curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, methods);
    }
    const QByteArray from = "<" + m_settings.from.toLatin1() + ">";
    CurlList recipients;
    if (mail) {
        curl_easy_setopt(curl, CURLOPT_MAIL_FROM, from.constData());
        append(recipients, "<" + mail->to.toLatin1() + ">");
        curl_easy_setopt(curl, CURLOPT_MAIL_RCPT, recipients.get());
        curl_easy_setopt(curl, CURLOPT_READFUNCTION, readUploadBytes);
        curl_easy_setopt(curl, CURLOPT_READDATA, &upload);
        curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    } else {
        // libcurl URL-decodes a custom command, so it must be encoded. NOBODY stops libcurl from
        // printing the reply as a body.
        const QByteArray command = QByteArray("MAIL FROM:" + from).toPercentEncoding();
        curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, command.constData());
        curl_easy_setopt(curl, CURLOPT_NOBODY, 1L);
    }
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, onReplyLine);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, &upload);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, mustStopUpload);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &upload);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    const CURLcode code = curl_easy_perform(curl);
    // Once the server has accepted the email, it counts as sent, even if the call was aborted.
    if (code == CURLE_OK || upload.verdict.startsWith("250"))
        return Result<void>();
    if (code == CURLE_LOGIN_DENIED && upload.verdict.isEmpty())
        return std::nullopt;
    return errorTextOf(code, detail.data(), upload.verdict);
}

} // namespace sb::notify
