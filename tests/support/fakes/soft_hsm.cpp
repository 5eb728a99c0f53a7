#include "tests/support/fakes/soft_hsm.h"

#include <algorithm>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

#include <QCoreApplication>
#include <QFile>
#include <QSaveFile>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

void writeWhole(const QString &path, const QByteArray &content)
{
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size() || !file.commit())
        qFatal("%s: %s", qPrintable(path), qPrintable(file.errorString()));
}

/// QProcess starts a program with clone(), at which TSan aborts.
void softhsm(const QStringList &arguments)
{
    QByteArrayList words{"softhsm2-util"};
    for (const QString &argument : arguments)
        words.append(argument.toLocal8Bit());
    std::vector<char *> argv(static_cast<std::size_t>(words.size()) + 1);
    std::ranges::transform(words, argv.begin(), [](QByteArray &word) { return word.data(); });
    pid_t child = 0;
    int status = 0;
    if (::posix_spawnp(&child, argv.front(), nullptr, nullptr, argv.data(), environ) != 0 ||
        ::waitpid(child, &status, 0) != child || status != 0)
        qFatal("%s has failed", words.join(' ').constData());
}

/// Returns the name that moody_hsm.cpp reads.
QByteArray toName(SoftHsm::Mood mood)
{
    switch (mood) {
    case SoftHsm::Mood::Well:
        break;
    case SoftHsm::Mood::Hangs:
        return "hangs";
    case SoftHsm::Mood::Forgetful:
        return "forgetful";
    case SoftHsm::Mood::Malformed:
        return "nonsense";
    case SoftHsm::Mood::Gone:
        return "gone";
    case SoftHsm::Mood::Garbage:
        return "garbage";
    case SoftHsm::Mood::Amnesia:
        return "amnesia";
    case SoftHsm::Mood::Cloud:
        return "cloud";
    case SoftHsm::Mood::WriteProtected:
        return "write-protected";
    }
    return "well";
}

} // namespace

SoftHsm::SoftHsm()
{
    const QString conf = m_dir.filePath(u"softhsm2.conf"_s);
    writeWhole(conf, "directories.tokendir = " + m_dir.path().toUtf8() +
                         "\nobjectstore.backend = file\nlog.level = ERROR\n");
    qputenv("SOFTHSM2_CONF", conf.toUtf8());
    qputenv("MOODY_HSM_MODULE", goodModule().toUtf8());
    qputenv("MOODY_HSM_MOOD", m_moodDir.filePath(u"mood"_s).toUtf8());
    become(Mood::Well);
    softhsm({u"--init-token"_s, u"--free"_s, u"--label"_s, u"broker"_s, u"--so-pin"_s,
             u"12345678"_s, u"--pin"_s, u"1234"_s});
    importKey(u"wrap-1"_s, u"A1"_s);
}

void SoftHsm::importKey(const QString &label, const QString &id, int size) const
{
    const QString path = m_dir.filePath(u"key-"_s + id);
    writeWhole(path, QByteArray(size, static_cast<char>(id.at(1).toLatin1())));
    softhsm({u"--import"_s, path, u"--aes"_s, u"--token"_s, u"broker"_s, u"--label"_s, label,
             u"--id"_s, id, u"--pin"_s, u"1234"_s});
}

void SoftHsm::become(Mood mood) const
{
    writeWhole(m_moodDir.filePath(u"mood"_s), toName(mood));
}

QString SoftHsm::goodModule()
{
    for (const char *path :
         {"/usr/lib/softhsm/libsofthsm2.so", "/usr/lib/x86_64-linux-gnu/softhsm/libsofthsm2.so"}) {
        if (QFile::exists(QString::fromLatin1(path)))
            return QString::fromLatin1(path);
    }
    qFatal("SoftHSM2 is not installed");
}

config::Pkcs11Settings SoftHsm::settings() const
{
    return {.module = QCoreApplication::applicationDirPath() + u"/libsb_test_moody_hsm.so"_s,
            .tokenLabel = u"broker"_s,
            .pin = core::SecretBytes::copyOf("1234"),
            .keyLabel = u"wrap-1"_s};
}

std::map<QString, QString> SoftHsm::environment() const
{
    const config::Pkcs11Settings own = settings();
    std::map<QString, QString> all;
    for (const char *name : {"SOFTHSM2_CONF", "MOODY_HSM_MODULE", "MOODY_HSM_MOOD"})
        all[QString::fromLatin1(name)] = qEnvironmentVariable(name);
    all.merge(std::map<QString, QString>{{u"SB_KMS_BACKEND"_s, u"pkcs11"_s},
                                         {u"SB_KMS_PKCS11_MODULE"_s, own.module},
                                         {u"SB_KMS_PKCS11_TOKEN_LABEL"_s, own.tokenLabel},
                                         {u"SB_KMS_PKCS11_PIN"_s, u"1234"_s},
                                         {u"SB_KMS_PKCS11_KEY_LABEL"_s, own.keyLabel}});
    return all;
}

} // namespace sb::test
